package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.store.coordinator.StoredGroupMetrics;
import io.rowlock.store.database.Pool;
import io.rowlock.store.database.Pools;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.jdbc.SqlTransaction;
import io.rowlock.store.metrics.NodeMetrics;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Work that waits in PostgreSQL must not delay elections, although a node has only one metadata connection. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class SingleConnectionTest {

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final PartitionId PARTITION = new PartitionId(new UUID(7, 7), 0);
    private static final PartitionProgress PROGRESS = new PartitionProgress(PARTITION.topicId(), 0, 0, 0, 5, 0);

    private final long[] epochs = new long[4];
    private final List<Runnable> closers = new ArrayList<>();
    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore otherNode;
    private final StoredGroupMetrics groupMetrics;
    private final Config config;

    @Inject
    SingleConnectionTest(
            AgroalDataSource dataSource,
            PostgresMetadataStore otherNode,
            StoredGroupMetrics groupMetrics,
            Config config) {
        this.dataSource = dataSource;
        this.otherNode = otherNode;
        this.groupMetrics = groupMetrics;
        this.config = config;
    }

    private String setting(String name) {
        return config.getValue("quarkus.datasource." + name, String.class);
    }

    /** Returns the application names of the sessions that wait for a lock, or "null". */
    private String waitingSessions() throws SQLException {
        return TestDatabase.ask(
                dataSource,
                "SELECT string_agg(application_name, ',') FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    }

    /** Registers nodes 1 to 3, and creates a partition that node 1 leads. */
    private void createCluster() throws SQLException {
        TestDatabase.empty(dataSource);
        for (int id : NODES) {
            var registration = new NodeRegistration(id, new UUID(id, id), null, Map.of(), Duration.ofMinutes(10));
            epochs[id] = ((Registered) Wait.result(otherNode.register(registration))).brokerEpoch();
        }
        Wait.result(otherNode.createTopics(
                List.of(new NewTopic(PARTITION.topicId(), "led", false, List.of(NODES), Map.of()))));
    }

    /** Opens a store with a node's default pools, which last until the end of the test. */
    private PostgresMetadataStore openNode(String user, String password) throws SQLException {
        Map<Pool, AgroalDataSource> pools =
                Pools.open(setting("jdbc.url"), user, password).all();
        PostgresMetadataStore node = new PostgresMetadataStore(
                Objects.requireNonNull(pools.get(Pool.METADATA)), Objects.requireNonNull(pools.get(Pool.LEASE)));
        closers.add(node::close);
        pools.values().forEach(pool -> closers.add(pool::close));
        return node;
    }

    @AfterEach
    void closeNode() {
        closers.forEach(Runnable::run);
    }

    @Test
    void anElectionPassesAQueuedBulkWriteOfItsNode() throws SQLException {
        createCluster();
        PostgresMetadataStore node = openNode(setting("username"), setting("password"));
        CompletionStage<List<CreateTopicResult>> creation = SqlTransaction.run(dataSource, connection -> {
            ClusterLock.joinBulkQueueBriefly(new Sql(connection), 20);
            var queued = node.createTopics(
                    List.of(new NewTopic(UUID.randomUUID(), "t", false, List.of(List.of(1)), Map.of())));
            Wait.until("the bulk write is queued", () -> waitingSessions().equals("rowlock"));

            long before = Wait.result(node.changesSince(0)).version();
            Wait.result(node.beginControlledShutdown(1, epochs[1]));

            assertThat(Wait.result(node.changesSince(0)).version()).isEqualTo(before + 1);
            assertThat(queued).isNotDone();
            return queued;
        });
        assertThat(Wait.result(creation)).singleElement().isInstanceOf(CreateTopicResult.Created.class);
    }

    /** Starts a progress report, and returns when it waits for a lock that {@code blocker} holds. */
    private CompletionStage<Void> startSlowReport(PostgresMetadataStore node, Connection blocker) {
        new Sql(blocker).update("LOCK rowlock.partition_progress");
        CompletionStage<Void> report = node.reportProgress(List.of(PROGRESS));
        Wait.until("the report waits", () -> waitingSessions().equals("rowlock"));
        return report;
    }

    private static PartitionInfo readPartition(PostgresMetadataStore node) {
        return Wait.result(node.changesSince(0)).topics().get(0).partitions().get(0);
    }

    @Test
    void electionsAndPollsFinishWhileSlowWorkHoldsTheConnection() throws SQLException {
        createCluster();
        PostgresMetadataStore node = openNode(setting("username"), setting("password"));
        Wait.result(SqlTransaction.run(dataSource, connection -> {
            CompletionStage<Void> report = startSlowReport(node, connection);

            Wait.result(otherNode.reportConnectionRefused(3, epochs[3], 1, epochs[1]));
            // The first report must outlast a stall of the machine.
            TestDatabase.run(dataSource, "UPDATE rowlock.refusal SET said_at = said_at + interval '10 minutes'");
            assertThat(Wait.result(node.reportConnectionRefused(2, epochs[2], 1, epochs[1])))
                    .isTrue();
            PartitionInfo elected = readPartition(node);
            assertThat(elected.leader()).isEqualTo(2);
            IsrChange shrink = new IsrChange(
                    PARTITION,
                    elected.leaderEpoch(),
                    elected.partitionEpoch(),
                    List.of(new IsrChange.Member(2, epochs[2])));
            Wait.result(node.alterIsr(2, epochs[2], List.of(shrink)));

            assertThat(readPartition(node).inSyncReplicas()).containsExactly(2);
            assertThat(report).isNotDone();
            return report;
        }));
    }

    @Test
    void anElectionWaitsForTheConnectionIfTheServerGrantsNoOther() throws SQLException {
        createCluster();
        TestDatabase.run(
                dataSource,
                "CREATE ROLE one_connection LOGIN PASSWORD 'secret' CONNECTION LIMIT 1 IN ROLE pg_read_all_data, pg_write_all_data");
        PostgresMetadataStore node = openNode("one_connection", "secret");
        CompletionStage<Long> election = SqlTransaction.run(dataSource, connection -> {
            startSlowReport(node, connection);
            CompletionStage<Long> waiting = node.beginControlledShutdown(1, epochs[1]);
            Wait.until(
                    "the server has rejected a further connection",
                    () -> node.sharedPool().isWithoutTemporaryConnection());
            assertThat(waiting).isNotDone();
            return waiting;
        });

        Wait.result(election);
        assertThat(readPartition(node).leader()).isEqualTo(2);
    }

    @Test
    void theLagQueryWaitsOnTheCoordinatorsConnection() throws SQLException {
        ReportedMetrics reported = new ReportedMetrics();
        String waiting = SqlTransaction.run(dataSource, connection -> {
            new Sql(connection).update("LOCK rowlock.share_partition");
            return Wait.await("the lag query waits")
                    .until(
                            () -> {
                                groupMetrics.read(reported, 1);
                                return waitingSessions();
                            },
                            names -> !names.equals("null"));
        });

        assertThat(waiting).isEqualTo("rowlock-coordinator");
        Wait.until("a query succeeds", () -> {
            groupMetrics.read(reported, 1);
            return reported.metrics.contains(NodeMetrics.GROUP_MEMBERS);
        });
    }

    private static final class ReportedMetrics implements MetricSink {
        final Set<Metric> metrics = new HashSet<>();

        @Override
        public void value(Metric metric, double value, String... labels) {
            metrics.add(metric);
        }

        @Override
        public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
            metrics.add(metric);
        }
    }
}
