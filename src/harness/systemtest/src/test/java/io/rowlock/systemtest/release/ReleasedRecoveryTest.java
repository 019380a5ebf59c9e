package io.rowlock.systemtest.release;

import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that today's build continues with each release's {@link SampleRecovery}. */
@SafetyTier
class ReleasedRecoveryTest {
    static List<Release> releases() {
        return Release.FOURTH.andLater();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeContinuesWhereTheKilledReleaseStopped(Release release, @TempDir Path bucket) throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("recovery-database"));
                RowlockProcess node = node(postgres)) {
            RecordedNode.unzip(release.file("recovery-data.zip"), node.dataDirectory());
            RecordedNode.unzip(release.file("recovery-bucket-data.zip"), bucket);
            RecordedNode.loadClusterDatabase(postgres.access(), release, "recovery-database.sql");
            new SampleRecovery(node, postgres.access(), bucket).assertContinues();
        }
    }

    @Test
    @LongTier
    void thisBuildCanBeRecorded(@TempDir Path bucket) throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("recovery-database"));
                RowlockProcess node = node(postgres)) {
            SampleRecovery sample = new SampleRecovery(node, postgres.access(), bucket);
            sample.write();
            sample.assertContinues();
        }
    }

    private static RowlockProcess node(PostgresServer postgres) {
        return TestServers.node("recovery", postgres.access().nodeSettings());
    }
}
