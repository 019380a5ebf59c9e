package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that today's build continues with each release's {@link SampleConsumers}. */
@SafetyTier
class ReleasedConsumersTest {

    static List<Release> releases() {
        return Release.FIFTH.andLater();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeContinuesWhereTheKilledReleaseStopped(Release release) throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("consumers-database"));
                RowlockProcess node =
                        TestServers.node("consumers", postgres.access().nodeSettings())) {
            RecordedNode.unzip(release.file("consumers-data.zip"), node.dataDirectory());
            PostgresAccess owner = OutboxDatabase.createEmpty(postgres.access(), SampleConsumers.APPLICATION);
            String role = SampleConsumers.APPLICATION + "_app";
            OutboxDatabase.run(postgres.access(), "CREATE ROLE " + role + " LOGIN PASSWORD 'app'");
            OutboxDatabase.run(owner, Files.readString(release.file("ledger-database.sql")));
            OutboxDatabase application = new OutboxDatabase(owner, new PostgresAccess(owner.url(), role, "app"));
            RecordedNode.loadClusterDatabase(postgres.access(), release, "consumers-database.sql");
            new SampleConsumers(node, postgres.access(), application).assertContinues();
        }
    }

    @Test
    @LongTier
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
