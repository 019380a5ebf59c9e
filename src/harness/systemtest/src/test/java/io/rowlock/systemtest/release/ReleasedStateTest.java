package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.EmbeddedBrokerBuilder;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that today's build finds the {@link SampleState} that each release stored, and continues to work with it. */
@SafetyTier
class ReleasedStateTest {

    static List<Release> releases() {
        return Release.SECOND.andLater();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeContinuesWhereTheKilledReleaseStopped(Release release, @TempDir Path streams) throws Exception {
        try (RecordedNode recorded = new RecordedNode(release)) {
            RowlockProcess node = recorded.withDirectory().withDatabases().process();
            SampleJournal.assertSegmentIsIncomplete(node);
            node.start();
            String bootstrap = node.bootstrap();

            SampleJournal.assertReplayed(bootstrap);
            assertThat(StateContents.read(bootstrap)).containsExactlyElementsOf(release.lines("node-state.txt"));
            SampleSchemas schemas = new SampleSchemas(node);
            assertThat(schemas.read()).containsExactlyElementsOf(release.lines("node-schemas.txt"));

            schemas.assertRegistrationsContinue();
            SampleTransactions.assertOpenTransactionCommits(node);
            new SampleGroups(bootstrap, streams).assertEmptyGroupsResume();
            SampleOutbox cluster = new SampleOutbox(recorded.clusterDatabase(), "cluster");
            cluster.assertRelayedOnce(bootstrap);
            cluster.assertPositionAdvances();
            assertWorksBeforeAndAfterItsUpgrade(recorded.applicationDatabase(), release, bootstrap);
            assertThat(recorded.warnings()).isEmpty();
            SampleRights.assertEnforced("127.0.0.1:" + node.setting(SampleState.SECURED_PORT));
        }
    }

    /** An application's owner upgrades its SQL later than the nodes, or never. */
    private static void assertWorksBeforeAndAfterItsUpgrade(OutboxDatabase database, Release release, String bootstrap)
            throws Exception {
        SampleOutbox outbox = new SampleOutbox(database, "shop");
        outbox.assertRelayedOnce(bootstrap);
        outbox.assertPositionAdvances();
        try (Connection connection = database.owner().connect()) {
            InstallScript.install(connection);
        }
        assertThat(SqlNames.of(database.owner())).containsAll(release.lines("application-sql-names.txt"));
        outbox.assertStillWorks(bootstrap);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void anEmbeddedBrokerContinuesWhereTheReleaseStopped(Release release, @TempDir Path data, @TempDir Path streams)
            throws Exception {
        RecordedNode.unzip(release.file("embedded-data.zip"), data);
        try (EmbeddedBroker broker = embedded(data).start()) {
            String bootstrap = broker.bootstrapServers();
            assertThat(StateContents.read(bootstrap)).containsExactlyElementsOf(release.lines("embedded-state.txt"));
            SampleTransactions.assertOpenTransactionAborts(bootstrap);
            new SampleGroups(bootstrap, streams).assertEmptyGroupsResume();
        }
        try (EmbeddedBroker secured = embedded(data)
                .superUser(SampleState.ADMIN, SampleState.ADMIN_PASSWORD)
                .start()) {
            SampleRights.assertEnforced(secured.bootstrapServers());
        }
    }

    private static EmbeddedBrokerBuilder embedded(Path data) {
        EmbeddedBrokerBuilder builder = EmbeddedBroker.builder().dataDirectory(data);
        SampleData.BROKER_SETTINGS.forEach(builder::setting);
        return builder;
    }
}
