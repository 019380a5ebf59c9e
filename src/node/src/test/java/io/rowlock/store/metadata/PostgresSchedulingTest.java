package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.AlterConfigsResult;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.CreateTopicResult.Created;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentResult;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.cluster.store.RetentionReport;
import io.rowlock.store.jdbc.SqlTransaction;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The order and size of metadata transactions. A test holds the cluster's row until its writers are queued, and then reads their
 * order from the versions that they committed.
 */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(600)
class PostgresSchedulingTest {

    private static final Duration TTL = Duration.ofMinutes(10);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);
    private static final String CLUSTER_ROW = "SELECT 1 FROM rowlock.cluster FOR UPDATE";

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore store;
    private final PostgresMetadataStore otherNode;
    private final Map<Integer, Long> epochs = new HashMap<>();
    private final List<CompletionStage<?>> background = new ArrayList<>();

    @Inject
    PostgresSchedulingTest(
            AgroalDataSource dataSource,
            @DataSource("lease") AgroalDataSource leaseSource,
            PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.store = store;
        this.otherNode = new PostgresMetadataStore(dataSource, leaseSource);
    }

    @BeforeEach
    void registerThreeNodes() throws SQLException {
        TestDatabase.empty(dataSource);
        for (int id : REPLICAS) {
            epochs.put(id, Wait.result(register(store, id)).brokerEpoch());
        }
    }

    @AfterEach
    void finishBackgroundWrites() {
        background.forEach(Wait::result);
        otherNode.close();
    }

    private static CompletionStage<Registered> register(PostgresMetadataStore node, int id) {
        return node.register(new NodeRegistration(id, new UUID(id, id), null, Map.of(), TTL))
                .thenApply(Registered.class::cast);
    }

    private long epoch(int id) {
        return Objects.requireNonNull(epochs.get(id));
    }

    private static List<NewTopic> topics(int count, int partitions) {
        return IntStream.range(0, count)
                .mapToObj(i -> UUID.randomUUID())
                .map(id -> new NewTopic(id, "t" + id, false, Collections.nCopies(partitions, REPLICAS), Map.of()))
                .toList();
    }

    /** Creates one topic. */
    private List<PartitionId> createPartitions(int count) {
        List<NewTopic> topic = topics(1, count);
        Wait.result(store.createTopics(topic));
        return IntStream.range(0, count)
                .mapToObj(index -> new PartitionId(topic.get(0).id(), index))
                .toList();
    }

    private long number(String sql) throws SQLException {
        return Long.parseLong(TestDatabase.ask(dataSource, sql));
    }

    private long version() throws SQLException {
        return number("SELECT metadata_version FROM rowlock.cluster");
    }

    private interface Steps {
        void run() throws SQLException;
    }

    /** Runs the steps while another session holds the locks of {@code sql}. */
    private void whileLocked(String sql, Steps steps) throws SQLException {
        SqlTransaction.run(dataSource, (Connection connection) -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
            steps.run();
            return sql;
        });
    }

    /** Adds a write that was just started to {@link #background}, and waits until that many sessions wait for a lock. */
    private void awaitQueued(int sessions, CompletionStage<?> write) {
        background.add(write);
        Wait.until(
                sessions + " sessions wait for a lock",
                () -> number("SELECT count(*) FROM pg_locks WHERE NOT granted") >= sessions);
    }

    private long changeOf(String condition) throws SQLException {
        background.forEach(Wait::result);
        return number("SELECT min(version) FROM rowlock.change WHERE " + condition);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fencing", "ISR change", "controlled shutdown", "registration", "offline replica"})
    void anElectionWaitsForOneBatchOfAllNodes(String election) throws SQLException {
        PartitionId partition = createPartitions(1).get(0);
        Wait.result(store.reportConnectionRefused(2, epoch(2), 1, epoch(1)));
        // The testimony must outlast a stall of the machine.
        TestDatabase.run(dataSource, "UPDATE rowlock.refusal SET said_at = said_at + interval '10 minutes'");
        long before = version();
        whileLocked(CLUSTER_ROW, () -> {
            awaitQueued(1, store.createTopics(topics(election.equals("fencing") ? 3_000 : 501, 1)));
            awaitQueued(2, otherNode.createTopics(topics(1, 1)));
            // More requests than the node has threads.
            for (int i = 0; i < 5; i++) {
                background.add(store.createTopics(topics(1, 1)));
            }
            awaitQueued(3, start(election, partition));
            assertThat(Wait.result(store.changesSince(0)).version()).isEqualTo(before);
        });
        assertThat(changeOf("version > " + before + " AND topics = '{}'")).isEqualTo(before + 2);
        assertThat(number("SELECT cardinality(topics) FROM rowlock.change WHERE version = " + (before + 1)))
                .isEqualTo(500);
    }

    private CompletionStage<?> start(String election, PartitionId partition) {
        return switch (election) {
            case "fencing" -> store.reportConnectionRefused(3, epoch(3), 1, epoch(1));
            case "ISR change" -> store.alterIsr(1, epoch(1), List.of(shrinkToLeader(partition)));
            case "controlled shutdown" -> store.beginControlledShutdown(1, epoch(1));
            case "registration" -> register(store, 1);
            default -> store.reportReplicas(1, epoch(1), Map.of(partition, ReplicaCondition.FAILED));
        };
    }

    private IsrChange shrinkToLeader(PartitionId partition) {
        return new IsrChange(partition, 0, 0, List.of(new IsrChange.Member(1, epoch(1))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSmallRequestWaitsForOneBatchOfALargeOne(boolean sameNode) throws SQLException {
        List<NewTopic> small = topics(1, 1);
        long before = version();
        whileLocked(CLUSTER_ROW, () -> {
            awaitQueued(1, store.createTopics(topics(1_001, 1)));
            awaitQueued(sameNode ? 1 : 2, (sameNode ? store : otherNode).createTopics(small));
        });
        assertThat(changeOf("'" + small.get(0).id() + "' = ANY (topics)")).isEqualTo(before + 2);
    }

    @Test
    void laterElectionsDoNotStarveABulkWrite() throws SQLException {
        long before = version();
        whileLocked(CLUSTER_ROW, () -> {
            awaitQueued(1, register(otherNode, 1));
            awaitQueued(2, store.createTopics(topics(1, 1)));
            awaitQueued(3, register(otherNode, 2));
            awaitQueued(4, register(otherNode, 3));
        });
        assertThat(changeOf("topics <> '{}'")).isEqualTo(before + 2);
    }

    @Test
    void aDeletionThatMeetsALockedRowLetsOtherWritersPass() throws SQLException {
        UUID topic = createPartitions(1).get(0).topicId();
        long before = version();
        whileLocked("SELECT 1 FROM rowlock.topic FOR KEY SHARE", () -> {
            awaitQueued(1, store.deleteTopics(List.of(topic)));
            Wait.result(register(store, 4));
            Wait.result(store.createTopics(topics(1, 1)));
        });
        assertThat(changeOf("deleted_topics <> '{}'")).isEqualTo(before + 3);
    }

    /** Returns the result of a write, which must take that many transactions. */
    private <T> T inTransactions(int transactions, Supplier<CompletionStage<T>> write) throws SQLException {
        long before = version();
        T result = Wait.result(write.get());
        assertThat(version() - before).as("transactions").isEqualTo(transactions);
        return result;
    }

    @Test
    void topicOperationsAreWrittenInBatches() throws SQLException {
        List<NewTopic> topics = topics(1_200, 1);
        List<UUID> ids = topics.stream().map(NewTopic::id).toList();
        assertThat(inTransactions(3, () -> store.createTopics(topics)))
                .extracting(result -> ((Created) result).id())
                .isEqualTo(ids);

        List<NewPartitions> additions = ids.stream()
                .map(id -> new NewPartitions(id, 1, List.of(REPLICAS)))
                .toList();
        assertThat(inTransactions(3, () -> store.addPartitions(additions)))
                .hasSize(1_200)
                .hasOnlyElementsOfType(AddPartitionsResult.Added.class);

        ConfigChange.Edit edit = (current, overrides) -> new ConfigChange.Decision.Replace(Map.of("retention.ms", "5"));
        List<ConfigChange> changes = topics.stream()
                .map(topic -> new ConfigChange(new ConfigResource.Topic(topic.name()), edit))
                .toList();
        assertThat(inTransactions(5, () -> store.alterConfigs(changes)))
                .hasSize(1_200)
                .hasOnlyElementsOfType(AlterConfigsResult.Altered.class);
        assertThat(number("SELECT count(*) FROM rowlock.config")).isEqualTo(1_200);

        assertThat(inTransactions(4, () -> store.deleteTopics(ids)))
                .hasSize(1_200)
                .hasOnlyElementsOfType(DeleteTopicResult.Deleted.class);
        assertThat(number("SELECT count(*) FROM rowlock.config")).isZero();
    }

    @Test
    void aLargeTopicHasATransactionOfItsOwn() throws SQLException {
        List<NewTopic> topics = topics(2, 1_500);
        inTransactions(2, () -> store.createTopics(topics));
        inTransactions(
                2, () -> store.deleteTopics(topics.stream().map(NewTopic::id).toList()));
    }

    @Test
    void aRepeatedCreationFindsTheBatchesThatWereCommitted() throws SQLException {
        List<NewTopic> topics = new ArrayList<>(topics(600, 1));
        List<CreateTopicResult> first = Wait.result(store.createTopics(topics.subList(0, 500)));
        String taken = topics.get(0).name();
        topics.add(new NewTopic(UUID.randomUUID(), taken, false, List.of(REPLICAS), Map.of()));
        List<CreateTopicResult> again = inTransactions(1, () -> store.createTopics(topics));
        assertThat(again).startsWith(first.toArray(CreateTopicResult[]::new));
        assertThat(again.subList(500, 600)).hasOnlyElementsOfType(Created.class);
        assertThat(again.get(600)).isEqualTo(new CreateTopicResult.NameTaken(taken));
    }

    @Test
    void partitionOperationsAreWrittenInBatches() throws SQLException {
        List<PartitionId> partitions = createPartitions(1_001);
        ReassignmentResult reassigned =
                inTransactions(2, () -> store.reassign(each(partitions, new Reassignment(List.of(2, 1, 3), true))));
        assertThat(reassigned.outcomes()).hasSize(1_001);
        assertThat(reassigned.version()).isEqualTo(version());

        assertThat(inTransactions(2, () -> store.elect(ElectionType.PREFERRED, Set.copyOf(partitions))))
                .isEqualTo(each(partitions, ElectionOutcome.ELECTED));
        assertThat(inTransactions(
                        2, () -> store.reportReplicas(3, epoch(3), each(partitions, ReplicaCondition.FAILED))))
                .isTrue();

        List<IsrChange> shrinks =
                createPartitions(1_001).stream().map(this::shrinkToLeader).toList();
        assertThat(inTransactions(2, () -> store.alterIsr(1, epoch(1), shrinks)))
                .hasSize(1_001)
                .hasOnlyElementsOfType(IsrChangeResult.Altered.class);
    }

    private static <V> Map<PartitionId, V> each(List<PartitionId> partitions, V value) {
        return partitions.stream().collect(Collectors.toMap(id -> id, id -> value));
    }

    @Test
    void reportsAreWrittenInBatchesWithoutTheClusterLock() throws SQLException {
        List<PartitionId> partitions = createPartitions(1_001);
        whileLocked(CLUSTER_ROW, () -> {
            Wait.result(store.reportProgress(partitions.stream()
                    .map(id -> new PartitionProgress(id.topicId(), id.index(), 0, 0, 1, 0))
                    .toList()));
            Wait.result(store.reportRetention(partitions.stream()
                    .map(id -> new RetentionReport(id.topicId(), id.index(), 0, 0, 1, 1, 0, 1, 0, true, 1, 1))
                    .toList()));
        });
        for (String table : List.of("partition_progress", "partition_retention")) {
            assertThat(TestDatabase.ask(
                            dataSource,
                            "SELECT count(*) || ' in ' || count(DISTINCT xmin::text) FROM rowlock." + table))
                    .isEqualTo("1001 in 2");
        }
    }
}
