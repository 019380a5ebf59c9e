package io.rowlock.systemtest.release;

import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import org.junit.jupiter.api.Test;

/** Tests that today's build continues with {@link SampleDefaults} and {@link SampleAttachment}, which no release has recorded yet. */
class ReleasedDefaultsTest {
    @Test
    @LongTier
    void thisBuildCanBeRecorded() throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("defaults-database"));
                RowlockProcess node =
                        TestServers.node("defaults", postgres.access().nodeSettings());
                SampleAttachment attachment = new SampleAttachment(node, postgres.access())) {
            SampleDefaults defaults = new SampleDefaults(node);
            defaults.write();
            attachment.write();
            node.kill();

            defaults.assertContinues();
            attachment.assertContinues();
        }
    }
}
