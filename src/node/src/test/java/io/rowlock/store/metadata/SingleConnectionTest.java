package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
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
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

/** Work that waits in PostgreSQL must not occupy a node's only metadata connection. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class SingleConnectionTest {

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

    @Test
    void anElectionPassesAQueuedBulkWriteOfItsNode() throws SQLException {
        TestDatabase.empty(dataSource);
        var registration = new NodeRegistration(1, new UUID(1, 1), null, Map.of(), Duration.ofMinutes(10));
        long epoch = ((Registered) Wait.result(otherNode.register(registration))).brokerEpoch();
        Map<Pool, AgroalDataSource> pools = Pools.open(setting("jdbc.url"), setting("username"), setting("password"))
                .all();
        PostgresMetadataStore node = new PostgresMetadataStore(
                Objects.requireNonNull(pools.get(Pool.METADATA)), Objects.requireNonNull(pools.get(Pool.LEASE)));
        try {
            CompletionStage<List<CreateTopicResult>> creation = SqlTransaction.run(dataSource, connection -> {
                ClusterLock.joinBulkQueueBriefly(new Sql(connection), 20);
                var queued = node.createTopics(
                        List.of(new NewTopic(UUID.randomUUID(), "t", false, List.of(List.of(1)), Map.of())));
                Wait.until("the bulk write is queued", () -> waitingSessions().equals("rowlock"));

                long before = Wait.result(node.changesSince(0)).version();
                Wait.result(node.beginControlledShutdown(1, epoch));

                assertThat(Wait.result(node.changesSince(0)).version()).isEqualTo(before + 1);
                assertThat(queued).isNotDone();
                return queued;
            });
            assertThat(Wait.result(creation)).singleElement().isInstanceOf(CreateTopicResult.Created.class);
        } finally {
            node.close();
            pools.values().forEach(AgroalDataSource::close);
        }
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
