package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what is specific to the group store in PostgreSQL: lock waits, outages and table size. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(600)
@SafetyTier
class PostgresGroupBehaviourTest {

    private static final String OF_COMMITS = " FROM pg_stat_user_tables WHERE relname = 'committed_offset'";

    private final AgroalDataSource dataSource;
    private final AgroalDataSource coordinatorSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;
    private long brokerEpoch;

    @Inject
    PostgresGroupBehaviourTest(
            AgroalDataSource dataSource,
            @DataSource("coordinator") AgroalDataSource coordinatorSource,
            PostgresMetadataStore metadata,
            PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.coordinatorSource = coordinatorSource;
        this.metadata = metadata;
        this.groups = groups;
    }

    @BeforeEach
    void emptyTheCluster() throws Exception {
        TestDatabase.empty(dataSource);
        NodeRegistration node = new NodeRegistration(1, new UUID(1, 1), null, Map.of(), Duration.ofMinutes(5));
        brokerEpoch = ((Registered) Wait.result(metadata.register(node))).brokerEpoch();
    }

    private static Set<Integer> lost(CompletionStage<GroupStore.CommitResult> commit) throws Exception {
        return Wait.result(commit).lostSlots();
    }

    private Map<Integer, Long> acquire() throws Exception {
        return SlotGrant.epochs(
                Wait.result(groups.takeSlots(1, brokerEpoch, PostgresGroupViewsTest.epochs(groups), true)));
    }

    private UUID topic(String name) throws Exception {
        UUID id = UUID.randomUUID();
        Wait.result(metadata.createTopics(List.of(new NewTopic(id, name, false, List.of(List.of(1)), Map.of()))));
        return id;
    }

    private static OffsetCommit commit(String group, UUID topic, int partition, long offset) {
        return new OffsetCommit(new OffsetKey(group, topic, partition), offset, -1, "", null);
    }

    private List<Long> offsetsOf(String group) throws Exception {
        return Wait.result(groups.fetchOffsets(List.of(new CommittedOffsetQuery(group, null)))).get(0).stream()
                .map(CommittedOffset::offset)
                .toList();
    }

    /** Waits until that many of the store's statements wait for a lock. */
    private void awaitWaiting(int statements) {
        String waiting = "SELECT count(*) FROM pg_stat_activity"
                + " WHERE application_name = 'rowlock-coordinator' AND wait_event_type = 'Lock'";
        Wait.until(
                statements + " statements wait for a lock",
                () -> Integer.parseInt(TestDatabase.ask(dataSource, waiting)) >= statements);
    }

    @Test
    void oneRetentionCheckExpiresABoundedNumberOfOffsets() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.commitOffsets(
                held,
                IntStream.range(0, 10_001)
                        .mapToObj(partition -> commit("g", topic, partition, 1))
                        .toList()));
        assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .isEmpty();
        assertThat(offsetsOf("g")).hasSize(1);
        assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .containsExactly("g");
    }

    // Fencing

    @Test
    void aTakeoverWaitsForTheWriteInFlight() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        try (Connection blocker = dataSource.getConnection();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("SELECT 1 FROM rowlock.committed_offset FOR UPDATE");
            CompletionStage<GroupStore.CommitResult> write =
                    groups.commitOffsets(held, List.of(commit("g", topic, 0, 2)));
            awaitWaiting(1);
            CompletionStage<Map<Integer, SlotGrant>> taken = groups.acquireSlots(1, brokerEpoch);
            awaitWaiting(2);
            blocker.rollback();
            assertThat(lost(write)).isEmpty();
            assertThat(Wait.result(taken)).hasSize(CoordinatorSlots.COUNT);
        }
        assertThat(offsetsOf("g")).containsExactly(2L);
    }

    @Test
    void aWriteThatComesAfterTheTakeoverIsVoid() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.commitOffsets(held, List.of(commit("g", topic, 0, 1), commit("h", topic, 0, 1))));
        Map<Integer, Long> slotOfG = Map.of(CoordinatorSlots.of("g"), held.getOrDefault(CoordinatorSlots.of("g"), 0L));
        try (Connection taker = dataSource.getConnection();
                Statement statement = taker.createStatement()) {
            taker.setAutoCommit(false);
            statement.execute(
                    "UPDATE rowlock.coordinator_slot SET epoch = epoch + 1 WHERE slot = " + CoordinatorSlots.of("g"));
            // Their statements began before the takeover was committed.
            List<CompletionStage<Set<Integer>>> late = List.of(
                    groups.commitOffsets(held, List.of(commit("g", topic, 0, 2), commit("h", topic, 0, 2)))
                            .thenApply(GroupStore.CommitResult::lostSlots),
                    groups.commitOffsets(slotOfG, List.of(commit("g", topic, 0, 3)))
                            .thenApply(GroupStore.CommitResult::lostSlots),
                    groups.deleteGroups(slotOfG, Set.of("g")));
            awaitWaiting(3);
            taker.commit();
            for (CompletionStage<Set<Integer>> one : late) {
                assertThat(Wait.result(one)).isEqualTo(slotOfG.keySet());
            }
        }
        assertThat(offsetsOf("g")).containsExactly(1L);
        assertThat(offsetsOf("h")).containsExactly(2L);
    }

    @Test
    void expirySkipsACommitInFlight() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.commitOffsets(held, List.of(commit("g", topic, 0, 1), commit("g", topic, 1, 1))));
        TestDatabase.ageGroups(dataSource, Duration.ofDays(1));
        try (Connection committer = dataSource.getConnection();
                Statement statement = committer.createStatement()) {
            committer.setAutoCommit(false);
            statement.execute("UPDATE rowlock.committed_offset SET committed_offset = 2,"
                    + " committed_at = clock_timestamp() WHERE partition_index = 0");
            assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ofDays(1)))))
                    .isEmpty();
            committer.commit();
        }
        assertThat(offsetsOf("g")).containsExactly(2L);
    }

    @Test
    void expiryDoesNotDeleteAGroupDuringACommit() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.writeGroups(held, List.of(GroupSnapshot.empty("g"))));
        try (Connection committer = dataSource.getConnection();
                Statement statement = committer.createStatement()) {
            committer.setAutoCommit(false);
            statement.execute(
                    "SELECT 1 FROM rowlock.coordinator_slot WHERE slot = " + CoordinatorSlots.of("g") + " FOR SHARE");
            CompletionStage<Set<String>> expiry = groups.expireOffsets(held, OffsetRetention.of(Duration.ofDays(1)));
            awaitWaiting(1);
            statement.execute("INSERT INTO rowlock.committed_offset VALUES ('g', '" + topic
                    + "', 0, 1, -1, '', clock_timestamp())");
            committer.commit();
            assertThat(Wait.result(expiry)).isEmpty();
        }
        assertThat(offsetsOf("g")).containsExactly(1L);
    }

    // Concurrent changes

    @Test
    void aTopicThatIsDeletedUnderACommitIsLeftOut() throws Exception {
        UUID gone = topic("gone");
        UUID stays = topic("stays");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.writeGroups(held, List.of(GroupSnapshot.empty("one"), GroupSnapshot.empty("many"))));
        Map<Integer, Long> slotOfOne =
                Map.of(CoordinatorSlots.of("one"), held.getOrDefault(CoordinatorSlots.of("one"), 0L));
        try (Connection deleter = dataSource.getConnection();
                Statement statement = deleter.createStatement()) {
            deleter.setAutoCommit(false);
            statement.execute("DELETE FROM rowlock.topic WHERE name = 'gone'");
            CompletionStage<GroupStore.CommitResult> one =
                    groups.commitOffsets(slotOfOne, List.of(commit("one", gone, 0, 1)));
            CompletionStage<GroupStore.CommitResult> many = groups.commitOffsets(
                    held, List.of(commit("many", gone, 0, 1), commit("many", stays, 0, 2), commit("new", stays, 0, 3)));
            awaitWaiting(2);
            deleter.commit();
            assertThat(Wait.result(one)).isEqualTo(new GroupStore.CommitResult(Set.of(), Set.of(gone)));
            assertThat(Wait.result(many)).isEqualTo(new GroupStore.CommitResult(Set.of(), Set.of(gone)));
        }
        assertThat(offsetsOf("one")).isEmpty();
        assertThat(offsetsOf("many")).containsExactly(2L);
        assertThat(offsetsOf("new")).containsExactly(3L);
    }

    @Test
    void aMetadataChangeThatHangsHindersNoCommit() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        try (Connection blocker = dataSource.getConnection();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("SELECT 1 FROM rowlock.cluster FOR UPDATE");
            assertThat(lost(groups.commitOffsets(held, List.of(commit("g", topic, 0, 1)))))
                    .isEmpty();
            assertThat(acquire()).hasSize(CoordinatorSlots.COUNT);
            blocker.rollback();
        }
    }

    @Test
    void aWriteWithABrokenConnectionIsNotRetriedAndIsFencedByTheNextTakeover() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        Wait.result(groups.commitOffsets(held, List.of(commit("g", topic, 0, 1))));
        try (Connection blocker = dataSource.getConnection();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("SELECT 1 FROM rowlock.committed_offset FOR UPDATE");
            CompletionStage<GroupStore.CommitResult> write =
                    groups.commitOffsets(held, List.of(commit("g", topic, 0, 2)));
            awaitWaiting(1);
            statement.execute("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                    + " WHERE application_name = 'rowlock-coordinator'");
            assertThatThrownBy(() -> Wait.result(write)).hasCauseInstanceOf(MetadataUnavailableException.class);
            blocker.rollback();
        }
        Map<Integer, Long> again = acquire();
        assertThat(offsetsOf("g")).containsExactly(1L);
        assertThat(lost(groups.commitOffsets(again, List.of(commit("g", topic, 0, 3)))))
                .isEmpty();
        assertThat(offsetsOf("g")).containsExactly(3L);
        TestDatabase.disconnect(coordinatorSource);
    }

    // Cost

    /** Reading all takes longer here than a statement may, as where there are very many groups. */
    @Test
    void allSlotsAreLoadedHoweverMuchIsInThem() throws Exception {
        Map<Integer, Long> held = acquire();
        List<GroupSnapshot> many = IntStream.range(0, 640)
                .mapToObj(i -> GroupSnapshot.empty("g" + i))
                .toList();
        Wait.result(groups.writeGroups(held, many));
        TestDatabase.run(
                dataSource,
                "ALTER TABLE rowlock.consumer_group RENAME TO all_groups",
                "CREATE VIEW rowlock.consumer_group AS"
                        + " SELECT * FROM rowlock.all_groups WHERE pg_sleep(0.01) IS NOT NULL");
        // As a node has it.
        onEachSession(coordinatorSource, "SET statement_timeout = '5s'");
        try {
            assertThat(Wait.result(groups.loadGroups(held.keySet()))).hasSameElementsAs(many);
        } finally {
            TestDatabase.disconnect(coordinatorSource);
            TestDatabase.run(
                    dataSource,
                    "DROP VIEW rowlock.consumer_group",
                    "ALTER TABLE rowlock.all_groups RENAME TO consumer_group");
        }
    }

    @Test
    void commitsWithoutEndAreHeapOnlyUpdatesOfASmallTable() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        long notHot = Long.parseLong(ask("SELECT n_tup_upd - n_tup_hot_upd" + OF_COMMITS));
        long updates = Long.parseLong(ask("SELECT n_tup_upd" + OF_COMMITS));
        for (int round = 0; round <= 500; round++) {
            long offset = round;
            List<OffsetCommit> commits = IntStream.range(0, 64)
                    .mapToObj(i -> commit("group-" + i, topic, 0, offset))
                    .toList();
            Wait.result(groups.commitOffsets(held, commits));
        }
        assertThat(Long.parseLong(ask("SELECT n_tup_upd" + OF_COMMITS)) - updates)
                .isGreaterThanOrEqualTo(500 * 64);
        // Rows move while another snapshot, such as that of an automatic ANALYZE, keeps a full page from being pruned.
        assertThat(Long.parseLong(ask("SELECT n_tup_upd - n_tup_hot_upd" + OF_COMMITS)) - notHot)
                .isLessThan(500 * 64 / 20);
        assertThat(Long.parseLong(ask("SELECT pg_total_relation_size('rowlock.committed_offset')")))
                .isLessThan(500_000);
    }

    @Test
    void noCommitOrFetchScansTheTable() throws Exception {
        UUID topic = topic("t");
        Map<Integer, Long> held = acquire();
        // Statements are planned when they are first run, for a table that is still empty.
        Wait.result(groups.fetchOffsets(
                List.of(new CommittedOffsetQuery("g1", null), new CommittedOffsetQuery("g2", Set.of(topic)))));
        Wait.result(groups.commitOffsets(
                held,
                IntStream.range(0, 10_000)
                        .mapToObj(i -> commit("g" + i % 1_000, topic, i / 1_000, 1))
                        .toList()));
        String scans = "SELECT seq_scan" + OF_COMMITS;
        String before = ask(scans);
        Wait.result(groups.commitOffsets(held, List.of(commit("g1", topic, 0, 2))));
        Wait.result(groups.commitOffsets(
                Map.of(CoordinatorSlots.of("g1"), held.getOrDefault(CoordinatorSlots.of("g1"), 0L)),
                List.of(commit("g1", topic, 0, 3))));
        Wait.result(groups.commitOffsets(held, List.of(commit("not-yet-there", topic, 0, 3))));
        Wait.result(groups.fetchOffsets(
                List.of(new CommittedOffsetQuery("g1", null), new CommittedOffsetQuery("g2", Set.of(topic)))));
        Wait.result(groups.deleteOffsets(held, List.of(new OffsetKey("g1", topic, 0))));
        Wait.result(groups.deleteGroups(held, Set.of("g2")));
        assertThat(ask(scans)).isEqualTo(before);
    }

    /** A session's statistics become visible only when flushed, so flush those of every pooled session. */
    private String ask(String sql) throws SQLException {
        onEachSession(coordinatorSource, "SELECT pg_stat_force_next_flush()");
        onEachSession(dataSource, "SELECT pg_stat_force_next_flush()");
        return TestDatabase.ask(dataSource, sql);
    }

    private static void onEachSession(AgroalDataSource source, String sql) throws SQLException {
        List<Connection> sessions = new ArrayList<>();
        try {
            for (int i = 0;
                    i < source.getConfiguration().connectionPoolConfiguration().maxSize();
                    i++) {
                Connection session = source.getConnection();
                sessions.add(session);
                try (Statement statement = session.createStatement()) {
                    statement.execute(sql);
                }
            }
        } finally {
            for (Connection session : sessions) {
                session.close();
            }
        }
    }

    @Test
    void aMemberThatStaysAsItIsIsNotWrittenAgain() throws Exception {
        Map<Integer, Long> held = acquire();
        Wait.result(groups.writeGroups(held, List.of(group(1, member("a"), member("b")))));
        String version = "SELECT xmin FROM rowlock.group_member WHERE member_id = 'a'";
        String before = TestDatabase.ask(dataSource, version);
        Wait.result(groups.writeGroups(held, List.of(group(2, member("a"), member("c")))));
        assertThat(TestDatabase.ask(dataSource, version)).isEqualTo(before);
        assertThat(TestDatabase.ask(
                        dataSource, "SELECT string_agg(member_id, ' ' ORDER BY place) FROM rowlock.group_member"))
                .isEqualTo("a c");
    }

    private static GroupSnapshot group(int generation, MemberSnapshot... members) {
        return new GroupSnapshot(
                "g", ClassicGroupState.STABLE, "consumer", generation, "range", "a", Set.of(), List.of(members));
    }

    private static MemberSnapshot member(String id) {
        List<JoinProtocol> protocols = List.of(new JoinProtocol("range", Bytes.of(new byte[] {0, 1})));
        return new MemberSnapshot(id, null, "c", "/127.0.0.1", 10_000, 60_000, protocols, Bytes.EMPTY);
    }
}
