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
import java.sql.SQLException;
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
    void aNodeContinuesWhereTheKilledReleaseStopped(Release release, @TempDir Path streams, @TempDir Path files)
            throws Exception {
        try (RecordedNode recorded = new RecordedNode(release)) {
            RowlockProcess node = recorded.withDirectory().withDatabases().process();
            SampleJournal.assertSegmentIsIncomplete(node);
            boolean sinceThird = release.isAtLeast(Release.THIRD);
            if (sinceThird) {
                assertThat(SampleJournal.hasOverlappingGroup(node)).isTrue();
                recorded.bucket().assertEvictedTo(recorded.bucketDirectory());
            }
            if (release != Release.newest()) {
                // The nodes serve only the SQL of the previous release.
                installSql(recorded.applicationDatabase());
            }
            node.start();
            String bootstrap = node.bootstrap();

            SampleJournal.assertReplayed(bootstrap);
            ReleasedDataTest.assertWhole(bootstrap, release.lines("node-contents.txt"));
            assertThat(StateContents.read(bootstrap)).containsExactlyElementsOf(release.lines("node-state.txt"));
            SampleSchemas schemas = new SampleSchemas(node);
            assertThat(schemas.read()).containsExactlyElementsOf(release.lines("node-schemas.txt"));

            schemas.assertRegistrationsContinue();
            SampleTransactions.assertOpenTransactionCommits(node);
            new SampleGroups(bootstrap, streams).assertEmptyGroupsResume();
            SampleOutbox cluster = new SampleOutbox(recorded.clusterDatabase(), "cluster");
            cluster.assertRelayedOnce(bootstrap);
            cluster.assertPositionAdvances();
            if (sinceThird) {
                assertStateOfThirdReleaseContinues(recorded, release, files);
            }
            assertWorksBeforeAndAfterInstallSql(recorded.applicationDatabase(), release, bootstrap);
            assertThat(recorded.warnings()).isEmpty();
            SampleRights.assertEnforced(SampleState.securedAddress(node));
            if (sinceThird) {
                node.kill();
                recorded.bucket().assertUndamaged(recorded.bucketDirectory());
            }
        }
    }

    private static void assertStateOfThirdReleaseContinues(RecordedNode recorded, Release release, Path files)
            throws Exception {
        RowlockProcess node = recorded.process();
        assertThat(ViewContents.read(recorded.clusterDatabase()))
                .containsExactlyElementsOf(release.lines("node-views.txt"));
        recorded.bucket().assertReadable();
        recorded.bucket().assertBackupContinues();
        recorded.links().assertLinksContinue(node.bootstrap());
        new SampleSchedule(recorded.clusterDatabase(), "cluster").assertDeliveredOrCancelled(node.bootstrap());
        new SampleSchedule(recorded.applicationDatabase(), "shop").assertDeliveredOrCancelled(node.bootstrap());
        new SampleTables(recorded.applicationDatabase()).assertTablesContinue(node.bootstrap());
        SampleToken.assertAuthenticates(SampleState.securedAddress(node), release.lines("delegation-token.txt"));
        SampleDeclarations.assertStillOwned(node, release.file("declarations.yaml"), files);
    }

    private static void installSql(OutboxDatabase database) throws SQLException {
        try (Connection connection = database.owner().connect()) {
            InstallScript.install(connection);
        }
    }

    private static void assertWorksBeforeAndAfterInstallSql(OutboxDatabase database, Release release, String bootstrap)
            throws Exception {
        SampleOutbox outbox = new SampleOutbox(database, "shop");
        outbox.assertRelayedOnce(bootstrap);
        outbox.assertPositionAdvances();
        installSql(database);
        assertThat(SqlNames.of(database.owner())).containsAll(Release.newest().lines("application-sql-names.txt"));
        outbox.assertStillWorks(bootstrap);
        if (release.isAtLeast(Release.THIRD)) {
            new SampleTables(database).assertStillWork(bootstrap);
        }
    }

    static List<Release> releasesWithBucket() {
        return Release.THIRD.andLater();
    }

    @ParameterizedTest
    @MethodSource("releasesWithBucket")
    void anEmptyClusterIsRestoredFromTheBucketAlone(Release release) throws Exception {
        try (RecordedNode recorded = new RecordedNode(release)) {
            RowlockProcess node = recorded.withBucket().process();
            SampleState.nodeSettings().forEach(node::set);
            if (release == Release.THIRD) {
                // The original's value. This backup has no startup settings, so its restore would add an unlimited
                // retention.
                node.set("rowlock.broker.log.retention.ms", "604800000");
            }
            recorded.bucket().assertUndamaged(recorded.bucketDirectory());
            node.run("restore", "--from", SampleBucket.url(recorded.bucketDirectory()), "--nodes", "1")
                    .expectSuccess();
            node.start();
            String bootstrap = node.bootstrap();

            recorded.bucket().assertReadable();
            assertRestored(BrokerContents.read(bootstrap), release.lines("node-contents.txt"));
            assertRestored(StateContents.read(bootstrap), release.lines("node-state.txt"));
            assertRestored(ViewContents.read(recorded.clusterDatabase()), release.lines("node-views.txt"));
            assertThat(recorded.clusterDatabase().query("SELECT link || ' ' || state FROM rowlock.v_links"))
                    .containsExactlyInAnyOrder("standby paused", "migration failed-over");
            SampleSchemas schemas = new SampleSchemas(node);
            assertThat(schemas.read()).containsExactlyElementsOf(release.lines("node-schemas.txt"));

            schemas.assertRegistrationsContinue();
            SampleOutbox.createRolesAndDatabase(recorded.clusterDatabase().owner());
            SampleOutbox cluster = new SampleOutbox(recorded.clusterDatabase(), "cluster");
            cluster.grantAccess();
            cluster.assertPositionAdvances();
            SampleLinks.assertOnlyPromotedTopicIsWritable(bootstrap);
            SampleRights.assertEnforced(SampleState.securedAddress(node));
            SampleToken.assertAuthenticates(SampleState.securedAddress(node), release.lines("delegation-token.txt"));
            recorded.bucket().assertBackupContinues();
        }
    }

    private static void assertRestored(List<String> restored, List<String> released) {
        assertThat(restorable(restored)).containsExactlyElementsOf(restorable(released));
    }

    /**
     * A restore changes the cluster id and the links' states. It omits producers, the leader epochs of committed offsets, the groups'
     * types and members, and so the groups that have only members.
     */
    private static List<String> restorable(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.matches(" *(cluster|link|linked|producer|member) .*"))
                .filter(line -> !line.matches("group active-(classic|consumer).*"))
                .map(line ->
                        line.replaceFirst("^(  offset .*) epoch -?\\d+", "$1").replaceFirst("^(group \\S+) .*", "$1"))
                .toList();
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
