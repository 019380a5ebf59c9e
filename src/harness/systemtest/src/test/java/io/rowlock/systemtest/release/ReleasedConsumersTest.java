package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import org.junit.jupiter.api.Test;

/** Tests that today's build continues with a {@link SampleConsumers}. No release has a record of it yet. */
@LongTier
class ReleasedConsumersTest {

    @Test
    void thisBuildCanBeRecorded() throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("consumers-database"));
                RowlockProcess node =
                        TestServers.node("consumers", postgres.access().nodeSettings())) {
            SampleConsumers sample = new SampleConsumers(
                    node, postgres.access(), OutboxDatabase.create(postgres.access(), SampleConsumers.APPLICATION));
            sample.write();
            sample.assertContinues();
        }
    }
}
