package io.rowlock.node.rebuild;

import static io.rowlock.node.rebuild.Samples.CLUSTER;
import static io.rowlock.node.rebuild.Samples.DEFAULTS;
import static io.rowlock.node.rebuild.Samples.ORDERS;
import static io.rowlock.node.rebuild.Samples.OTHER;
import static io.rowlock.node.rebuild.Samples.node;
import static io.rowlock.node.rebuild.Samples.orders;
import static io.rowlock.node.rebuild.Samples.snapshot;
import static io.rowlock.node.rebuild.Samples.topic;
import static io.rowlock.node.rebuild.Samples.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.store.jdbc.DatabaseContents;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.tier.SafetyTier;
import jakarta.inject.Inject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@SafetyTier
class PostgresRebuildTest {

    private static final long SEEN = 5_000;
    private static final Map<String, String> SETTINGS = Map.of("cleanup.policy", "compact");
    private static final MetadataImage SNAPSHOT =
            snapshot(10, topic(ORDERS, "orders", SETTINGS, List.of(List.of(1, 2, 3))));
    private static final Inventory ONE = node(1, SEEN - 1, SNAPSHOT, orders(0));
    private static final Inventory TWO = node(2, SEEN, SNAPSHOT, orders(0));
    private static final Inventory THREE = node(3, SEEN - 2, SNAPSHOT, orders(0));
    private static final String DONE = "The database is rebuilt";

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore store;
    private final AtomicInteger migrations = new AtomicInteger();
    private Runnable restore = () -> {};

    @Inject
    PostgresRebuildTest(AgroalDataSource dataSource, PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    @BeforeEach
    void startWithANewCluster() throws SQLException {
        TestDatabase.empty(dataSource);
        restore = TestDatabase.backUp(dataSource);
    }

    @AfterEach
    void leaveTheDatabaseAsItWas() throws SQLException {
        TestDatabase.run(dataSource, "DROP TABLE IF EXISTS " + DatabaseContents.REBUILD_TABLE);
        restore.run();
    }

    private String rebuild(RebuildOptions options, Inventory... inventories) throws SQLException, InterruptedException {
        StringWriter text = new StringWriter();
        new Rebuild(List.of(inventories), options, new PrintWriter(text, true))
                .run(dataSource, migrations::incrementAndGet);
        return text.toString();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private DatabaseContents contents() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return DatabaseContents.read(connection);
        }
    }

    private MetadataImage image() {
        return MetadataImage.EMPTY.apply(get(store.changesSince(0)));
    }

    private PartitionInfo partition() {
        return Objects.requireNonNull(image().topic(ORDERS)).partitions().get(0);
    }

    private Registered register(int nodeId) {
        return (Registered) get(
                store.register(new NodeRegistration(nodeId, new UUID(7, nodeId), null, Map.of(), Duration.ofHours(1))));
    }

    /** Does what a node does after its start. */
    private void startNode(int nodeId, int lastEpoch, long endOffset) {
        long brokerEpoch = register(nodeId).brokerEpoch();
        PartitionId id = new PartitionId(ORDERS, 0);
        get(store.reportDirectories(nodeId, brokerEpoch, Set.of(id)));
        get(store.reportLogEnds(
                nodeId, brokerEpoch, List.of(new ReplicaReport(id, partition().leaderEpoch(), lastEpoch, endOffset))));
    }

    @Test
    void aSecuredClusterServesOnlySuperUsersUntilConfirmed() throws Exception {
        MetadataImage secured = MetadataSnapshot.image(
                SNAPSHOT.clusterId(),
                SNAPSHOT.version(),
                List.copyOf(SNAPSHOT.topics()),
                SNAPSHOT.brokerOverrides(),
                SNAPSHOT.entries()
                        .update(
                                AuthenticatingNodes.ANY.name(),
                                Map.of(AuthenticatingNodes.key(1), List.of()),
                                Set.of()));
        rebuild(
                DEFAULTS,
                node(1, SEEN, secured, orders(0)),
                node(2, SEEN, secured, orders(0)),
                node(3, SEEN, secured, orders(0)));
        assertThat(RestoreLock.isLocked(image())).isTrue();

        TestDatabase.run(dataSource, "SELECT rowlock.confirm_access_rights()");
        assertThat(RestoreLock.isLocked(image())).isFalse();
        assertThat(AuthorizationMode.isEnforced(image())).isTrue();
    }

    @Test
    void oneRunOnEachNodeRebuildsTheCluster() throws Exception {
        assertThat(rebuild(DEFAULTS, THREE)).contains("these nodes: 1, 2.");
        assertThat(rebuild(DEFAULTS, THREE)).contains("these nodes: 1, 2.");
        assertThat(rebuild(DEFAULTS, TWO)).contains("these nodes: 1.");
        assertThat(contents().rebuilding()).isTrue();
        assertThat(contents().topics()).isZero();

        assertThat(rebuild(DEFAULTS, ONE)).contains(DONE).doesNotContain("orders: its", "orders-0");
        assertThat(contents()).isEqualTo(new DatabaseContents(CLUSTER, 1, List.of(), false));
        MetadataImage image = image();
        assertThat(image.version()).isGreaterThan(SEEN);
        assertThat(image.brokerOverrides()).isEqualTo(Samples.OVERRIDES);
        assertThat(image.topics()).extracting(TopicInfo::configs).containsExactly(SETTINGS);

        assertThat(rebuild(DEFAULTS, TWO)).contains("already holds cluster " + CLUSTER);
        assertThat(image().version()).isEqualTo(image.version());
    }

    @Test
    void theReplicaWithTheMostRecordsLeadsUnderANewEpoch() throws Exception {
        rebuild(DEFAULTS, ONE, TWO, THREE);
        startNode(1, 6, 500);
        startNode(2, 7, 90);
        assertThat(partition().leader()).isEqualTo(PartitionInfo.NO_LEADER);
        startNode(3, 7, 100);
        assertThat(partition().leader()).isEqualTo(3);
        // Each version since the snapshot may have been an election.
        assertThat((long) partition().leaderEpoch()).isGreaterThan(Samples.STORED_EPOCH + SEEN - SNAPSHOT.version());
    }

    @Test
    void aSchedulingTopicFromBeforeTheRebuildNeedsAStart() throws Exception {
        MetadataImage both = snapshot(
                10,
                topic(ORDERS, "orders", SETTINGS, List.of(List.of(1))),
                topic(OTHER, "mail.scheduled", Map.of(), List.of(List.of(1))));
        rebuild(without(2, 3), node(1, SEEN, both, orders(0)));
        register(1);
        get(store.createTopics(
                List.of(new NewTopic(new UUID(9, 9), "new.scheduled", false, List.of(List.of(1)), Map.of()))));

        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> TestDatabase.run(dataSource, "SELECT rowlock.open_intake('mail')"))
                .withMessageContaining("rowlock.reopen_intake('mail', due_from)");
        TestDatabase.run(dataSource, """
                SELECT rowlock.open_intake('new'), rowlock.reopen_intake('mail', '-infinity'), rowlock.open_intake('mail');
                DELETE FROM rowlock.sink; DELETE FROM rowlock.intake_start""");
    }

    @Test
    void partitionsDoNotWaitForALostNode() throws Exception {
        rebuild(DEFAULTS, ONE);
        assertThat(rebuild(without(3), TWO)).contains(DONE);
        try (Connection connection = dataSource.getConnection()) {
            assertThat(DatabaseContents.awaitsDirectoryOf(connection, 2)).isTrue();
            assertThat(DatabaseContents.awaitsDirectoryOf(connection, 3)).isFalse();
        }
        startNode(1, 7, 90);
        startNode(2, 7, 100);
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().replicas()).containsExactly(1, 2, 3);
    }

    @Test
    void producerIdsAndEpochsGrowWithEachRebuild() throws Exception {
        // After 2 restores, each of which skipped versions and producer ids.
        long version = 2L * RollbackCheck.MARGIN + 50;
        long usedId = 2 * RollbackCheck.PRODUCER_IDS_MARGIN + 50_000;
        int usedEpoch = 0;
        for (int round = 0; round < 2; round++) {
            restore.run();
            rebuild(without(2, 3), node(1, version, null, orders(0)));
            long id = get(store.allocateProducerIds(1_000));
            assertThat(id).isGreaterThan(usedId);
            assertThat(partition().leaderEpoch()).isGreaterThan(usedEpoch);
            usedId = id + 1_000;
            usedEpoch = partition().leaderEpoch();
            version = image().version();
        }
    }

    @Test
    void theTimelineOfANodeThatMissedARestoreIsEndedToo() throws Exception {
        Inventory behind = node(3, new TimelinePosition(CLUSTER, OTHER, 3, OTHER), null, false, orders(0));
        rebuild(DEFAULTS, ONE, TWO, behind);
        assertThat(TestDatabase.ask(
                        dataSource,
                        "SELECT count(*) FROM rowlock.former_history WHERE history_id IN ('%s', '%s')"
                                .formatted(Samples.HISTORY, OTHER)))
                .isEqualTo("2");
    }

    @Test
    void aDryRunIncludesEarlierRunsAndChangesNothing() throws Exception {
        RebuildOptions dryRun = new RebuildOptions(true, Set.of(), Set.of(), Set.of());
        DatabaseContents before = contents();
        assertThat(rebuild(dryRun, ONE, TWO, THREE)).contains("orders: id", "committed offsets", "dry run");
        assertThat(contents()).isEqualTo(before);
        assertThat(migrations).hasValue(0);
        rebuild(DEFAULTS, ONE, TWO);
        assertThat(rebuild(dryRun, THREE))
                .contains("Directories of nodes: 1, 2, 3")
                .doesNotContain("needs the");
        assertThat(contents().topics()).isZero();
    }

    @Test
    void aClusterInUseIsNeverOverwritten() throws Exception {
        register(4);
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> rebuild(DEFAULTS, ONE, TWO, THREE))
                .withMessageContaining("these nodes are running: 4");
        get(store.createTopics(List.of(new NewTopic(OTHER, "theirs", false, List.of(List.of(4)), Map.of()))));
        TestDatabase.ageLeases(dataSource, Duration.ofHours(2));
        DatabaseContents before = contents();
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> rebuild(DEFAULTS, ONE, TWO, THREE))
                .withMessageContaining("never overwrites topics");
        assertThat(contents()).isEqualTo(before);
        assertThat(migrations).hasValue(0);
    }

    @Test
    void aStoppedClusterWithoutTopicsIsReplaced() throws Exception {
        get(store.releaseLease(4, register(4).brokerEpoch()));
        assertThat(rebuild(DEFAULTS, ONE, TWO, THREE)).contains(DONE);
        assertThat(image().clusterId()).isEqualTo(CLUSTER);
        assertThat(image().nodes()).isEmpty();
    }

    @Test
    void aRunThatFailsLeavesNothingBehindAndCanBeRepeated() throws Exception {
        rebuild(DEFAULTS, ONE, TWO);
        DatabaseContents before = contents();
        TestDatabase.run(dataSource, "ALTER TABLE rowlock.recovering_partition ADD CONSTRAINT crash CHECK (false)");
        try {
            assertThatExceptionOfType(SQLException.class).isThrownBy(() -> rebuild(DEFAULTS, THREE));
        } finally {
            TestDatabase.run(dataSource, "ALTER TABLE rowlock.recovering_partition DROP CONSTRAINT crash");
        }
        assertThat(contents()).isEqualTo(before);
        assertThat(rebuild(DEFAULTS, THREE)).contains(DONE);
    }

    @Test
    void runsAtTheSameTimeWriteTheClusterOnce() throws Exception {
        List<Callable<String>> runs = Stream.of(ONE, TWO, THREE, ONE, TWO, THREE)
                .<Callable<String>>map(inventory -> () -> rebuild(DEFAULTS, inventory))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(runs.size());
        int completions = 0;
        try {
            for (Future<String> run : threads.invokeAll(runs)) {
                completions += run.get().contains(DONE) ? 1 : 0;
            }
        } finally {
            threads.shutdown();
        }
        assertThat(completions).isOne();
        assertThat(contents()).isEqualTo(new DatabaseContents(CLUSTER, 1, List.of(), false));
    }
}
