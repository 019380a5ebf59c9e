package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.store.jdbc.SqlTransaction;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Behaviour specific to PostgreSQL: the cost of leases, outages and views. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(600)
class PostgresBehaviourTest {

    /** The database's clock is real, so the lease must outlast a stall. */
    private static final Duration TTL = Duration.ofMinutes(10);

    private final AgroalDataSource dataSource;
    private final AgroalDataSource leaseSource;
    private final PostgresMetadataStore store;

    @Inject
    PostgresBehaviourTest(
            AgroalDataSource dataSource,
            @DataSource("lease") AgroalDataSource leaseSource,
            PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.leaseSource = leaseSource;
        this.store = store;
    }

    @BeforeEach
    void emptyTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
    }

    private Registered register() throws Exception {
        return (Registered) Wait.result(store.register(new NodeRegistration(1, new UUID(1, 1), null, Map.of(), TTL)));
    }

    private static NewTopic topic(String name, int partitions) {
        return new NewTopic(UUID.randomUUID(), name, false, Collections.nCopies(partitions, List.of(1)), Map.of());
    }

    @Test
    void aRenewalReturnsTheVersionAndTheOutboxRelay() throws Exception {
        Registered node = register();
        PollHints hints = store.pollHints();
        hints.setNotificationsActive(true);
        TestDatabase.run(
                dataSource, "DELETE FROM rowlock.outbox_relay", "SELECT rowlock.outbox_claim('c', 7, 1, 600000)");
        Wait.result(store.renewLease(1, node.brokerEpoch(), TTL));
        assertThat(hints.mayDifferFrom(node.version())).isFalse();
        assertThat(hints.relayNode()).isEqualTo(7);

        TestDatabase.run(dataSource, "DELETE FROM rowlock.outbox_relay");
        Wait.result(store.allocateProducerIds(1));
        Wait.result(store.renewLease(1, node.brokerEpoch(), TTL));
        assertThat(hints.mayDifferFrom(node.version())).isTrue();
        assertThat(hints.relayNode()).isEqualTo(PollHints.NONE);
    }

    @Test
    void aRenewalWatchesTheLeasesOfTheNextThreeNodes() throws Exception {
        Map<Integer, Long> epochs = new TreeMap<>();
        for (int id = 1; id <= 6; id++) {
            NodeRegistration node = new NodeRegistration(id, new UUID(1, id), null, Map.of(), TTL);
            epochs.put(id, ((Registered) Wait.result(store.register(node))).brokerEpoch());
        }
        epochs.remove(2);
        TestDatabase.run(
                dataSource, "UPDATE rowlock.node_lease SET lease_until = now() + interval '4 min' WHERE node_id = 2");

        assertThat(epochs.entrySet())
                .filteredOn(node -> {
                    Wait.result(store.renewLease(node.getKey(), node.getValue(), TTL));
                    return store.pollHints().mayHaveOverdueLease();
                })
                .extracting(Map.Entry::getKey)
                .containsExactly(1, 5, 6);
    }

    @Test
    void aLockedTableCostsARenewalOnlyItsHints() throws Exception {
        Registered node = register();
        for (String table : List.of("cluster", "change", "node", "outbox_relay")) {
            Wait.result(store.renewLease(1, node.brokerEpoch(), TTL));
            assertThat(store.pollHints().mayHaveOverdueLease()).isFalse();
            try (Connection blocker = dataSource.getConnection();
                    Statement statement = blocker.createStatement()) {
                blocker.setAutoCommit(false);
                statement.execute("LOCK TABLE rowlock." + table);
                assertThat(Wait.result(store.renewLease(1, node.brokerEpoch(), TTL)))
                        .isEqualTo(LeaseRenewal.CONFIRMED);
                assertThat(store.pollHints().mayHaveOverdueLease()).isTrue();
                blocker.rollback();
            }
        }
    }

    @Test
    void aChangeWithoutPackedPartitionsIsReadFromTheTable() throws Exception {
        Registered node = register();
        Wait.result(store.createTopics(List.of(topic("t", 200))));
        long before = Wait.result(store.changesSince(0)).version();
        Wait.result(store.releaseLease(1, node.brokerEpoch()));
        register();
        MetadataDelta packed = Wait.result(store.changesSince(before));
        assertThat(packed.partitions().values())
                .singleElement()
                .satisfies(all -> assertThat(all).hasSize(200));

        // As an older release and a later one would write it.
        for (String value : List.of("NULL", "'\\x02ff'")) {
            TestDatabase.run(
                    dataSource,
                    "UPDATE rowlock.change SET packed_partitions = " + value + " WHERE version = " + (before + 1));
            assertThat(Wait.result(store.changesSince(before)).partitions()).isEqualTo(packed.partitions());
        }
    }

    /** Which the process outlives: see {@code StoreThreads}. */
    @Test
    void aFailedTransactionIsRolledBack() throws Exception {
        Error error = new OutOfMemoryError("before the second statement");
        assertThatThrownBy(() -> SqlTransaction.run(dataSource, connection -> {
                    try (Statement first = connection.createStatement()) {
                        first.execute("UPDATE rowlock.cluster SET metadata_version = 41");
                    }
                    throw error;
                }))
                .isSameAs(error);
        assertThat(TestDatabase.ask(dataSource, "SELECT metadata_version FROM rowlock.cluster"))
                .isEqualTo("0");
    }

    @Test
    void everyRenewalOfALeaseIsAHeapOnlyUpdate() throws Exception {
        Registered node = register();
        String updates = "SELECT n_tup_upd FROM pg_stat_user_tables WHERE relname = 'node_lease'";
        String notHot = "SELECT n_tup_upd - n_tup_hot_upd FROM pg_stat_user_tables WHERE relname = 'node_lease'";
        TestDatabase.run(leaseSource, "SELECT pg_stat_force_next_flush()");
        long before = Long.parseLong(TestDatabase.ask(dataSource, updates));
        long notHotBefore = Long.parseLong(TestDatabase.ask(dataSource, notHot));
        for (int i = 0; i < 500; i++) {
            assertThat(Wait.result(store.renewLease(1, node.brokerEpoch(), TTL)))
                    .isEqualTo(LeaseRenewal.CONFIRMED);
        }
        // The statistics of a session are seen by others when it is told to show them.
        TestDatabase.run(leaseSource, "SELECT pg_stat_force_next_flush()");
        // Other sessions may show only now what they did before.
        assertThat(Long.parseLong(TestDatabase.ask(dataSource, updates)) - before)
                .isGreaterThanOrEqualTo(500);
        // Where a long transaction elsewhere lets a page fill up, the row moves once.
        assertThat(Long.parseLong(TestDatabase.ask(dataSource, notHot)) - notHotBefore)
                .isLessThan(50);
        assertThat(Long.parseLong(TestDatabase.ask(dataSource, "SELECT pg_relation_size('rowlock.node_lease')")))
                .isLessThan(100_000);
    }

    @Test
    void aBlockedMetadataChangeDoesNotBlockRenewals() throws Exception {
        Registered node = register();
        try (Connection blocker = dataSource.getConnection();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("SELECT 1 FROM rowlock.cluster FOR UPDATE");
            // More than there are threads for them: the store has nothing left but the lease's own.
            List<CompletionStage<?>> stuck = Collections.nCopies(5, "t").stream()
                    .<CompletionStage<?>>map(name -> store.createTopics(List.of(topic(name, 1))))
                    .toList();
            assertThat(Wait.result(store.renewLease(1, node.brokerEpoch(), TTL)))
                    .isEqualTo(LeaseRenewal.CONFIRMED);
            assertThat(stuck).noneMatch(one -> one.toCompletableFuture().isDone());
            blocker.rollback();
            blocker.setAutoCommit(true);
            for (CompletionStage<?> one : stuck) {
                Wait.result(one);
            }
        }
    }

    @Test
    void aRestartOfTheServerIsNotSeen() throws Exception {
        TestDatabase.disconnect(dataSource);
        Registered node = register();
        fillThePool();
        String others = "SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity"
                + " WHERE pid <> pg_backend_pid() AND application_name LIKE 'rowlock%'";
        try (Connection killer = dataSource.getConnection();
                Statement statement = killer.createStatement()) {
            statement.execute(others);
        }
        // The pool holds broken connections now; nobody who asks is made to find them.
        assertThat(Wait.result(store.renewLease(1, node.brokerEpoch(), TTL))).isEqualTo(LeaseRenewal.CONFIRMED);
        assertThat(Wait.result(store.changesSince(0)).nodes()).hasSize(1);
        assertThat(Wait.result(store.createTopics(List.of(topic("t", 1))))).hasSize(1);
        TestDatabase.disconnect(dataSource);
    }

    /** As many connections as the store uses at once. */
    private void fillThePool() throws SQLException {
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            connections.add(dataSource.getConnection());
        }
        for (Connection connection : connections) {
            connection.close();
        }
    }

    @Test
    void aConstraintViolationIsABugAndNotAnOutage() {
        NewTopic tooLong = new NewTopic(UUID.randomUUID(), "x".repeat(250), false, List.of(List.of(1)), Map.of());
        assertThatThrownBy(() -> Wait.result(store.createTopics(List.of(tooLong))))
                .cause()
                .isNotInstanceOf(MetadataUnavailableException.class);
    }

    @Test
    void aRegistrationRaisesManyPartitionsInOneStatement() throws Exception {
        register();
        for (int i = 0; i < 4; i++) {
            Wait.result(store.createTopics(List.of(topic("t" + i, 500))));
        }
        register();
        assertThat(TestDatabase.ask(dataSource, "SELECT count(*) FROM rowlock.topic_partition WHERE leader_epoch = 1"))
                .isEqualTo("2000");
    }

    @Test
    void operatorsSeeLeasesTopicsAndWhatIsWrong() throws Exception {
        Registered node = register();
        Wait.result(store.createTopics(List.of(
                new NewTopic(
                        UUID.randomUUID(),
                        "orders",
                        false,
                        List.of(List.of(1), List.of(1)),
                        Map.of("cleanup.policy", "compact")),
                topic("fine", 1))));
        assertThat(TestDatabase.ask(dataSource, "SELECT alive FROM rowlock.v_leases WHERE node_id = 1"))
                .isEqualTo("t");
        assertThat(TestDatabase.ask(
                        dataSource,
                        "SELECT partitions || ' ' || (settings ->> 'cleanup.policy') FROM rowlock.v_topics"
                                + " WHERE topic = 'orders'"))
                .isEqualTo("2 compact");
        assertThat(TestDatabase.ask(dataSource, "SELECT count(*) FROM rowlock.v_partitions WHERE leader = 1"))
                .isEqualTo("3");
        assertThat(TestDatabase.ask(dataSource, "SELECT partitions_led FROM rowlock.v_leaders"))
                .isEqualTo("3");
        assertThat(TestDatabase.ask(dataSource, "SELECT count(*) FROM rowlock.v_under_replicated"))
                .isEqualTo("0");

        TestDatabase.ageLeases(dataSource, TTL);
        assertThat(TestDatabase.ask(dataSource, "SELECT alive FROM rowlock.v_leases WHERE node_id = 1"))
                .isEqualTo("f");
        Wait.result(store.register(new NodeRegistration(1, new UUID(2, 2), null, Map.of(), TTL)));
        assertThat(TestDatabase.ask(dataSource, "SELECT count(*) FROM rowlock.v_under_replicated"))
                .isEqualTo("3");
        assertThat(TestDatabase.ask(dataSource, "SELECT leaderless FROM rowlock.v_topics WHERE topic = 'orders'"))
                .isEqualTo("2");
        assertThat(node.brokerEpoch()).isPositive();
    }
}
