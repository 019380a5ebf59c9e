package io.rowlock.store.group;

import static io.rowlock.protocol.acl.PatternType.LITERAL;
import static io.rowlock.protocol.acl.PatternType.PREFIXED;
import static io.rowlock.protocol.acl.Permission.ALLOW;
import static io.rowlock.protocol.acl.Permission.DENY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code rowlock.consume} in the cluster's database, together with the stores. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@SafetyTier
class ClusterPositionsTest extends ConsumeContract {

    private static final OffsetKey KEY = new OffsetKey("g", TOPIC, 0);

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;
    private final long[] epochs = new long[3];
    private Map<Integer, Long> held = Map.of();

    @Inject
    ClusterPositionsTest(AgroalDataSource dataSource, PostgresMetadataStore metadata, PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
    }

    @BeforeEach
    void createCluster() throws Exception {
        TestDatabase.empty(dataSource);
        register(1);
        register(2);
        Wait.result(metadata.createTopics(
                List.of(new NewTopic(TOPIC, "t", false, List.of(List.of(1, 2), List.of(1, 2)), Map.of()))));
        takeSlots(1);
    }

    @Override
    Connection connect() throws SQLException {
        return dataSource.getConnection();
    }

    private void register(int id) {
        NodeRegistration node = new NodeRegistration(id, new UUID(id, id), null, Map.of(), Duration.ofMinutes(5));
        epochs[id] = ((Registered) Wait.result(metadata.register(node))).brokerEpoch();
    }

    private void takeSlots(int node) throws Exception {
        held = SlotGrant.epochs(
                Wait.result(groups.takeSlots(node, epochs[node], PostgresGroupViewsTest.epochs(groups), true)));
        assertThat(held).hasSize(CoordinatorSlots.COUNT);
    }

    private static OffsetCommit offset(OffsetKey key, long offset, boolean fromMember) {
        return new OffsetCommit(key, offset, -1, "", null, fromMember);
    }

    /** Returns the keys that are positions. */
    private Set<OffsetKey> commit(OffsetCommit... commits) {
        Map<Integer, Long> slot = Map.of(CoordinatorSlots.of("g"), held.getOrDefault(CoordinatorSlots.of("g"), 0L));
        return Wait.result(groups.commitOffsets(commits.length == 1 ? slot : held, List.of(commits)))
                .positions();
    }

    private List<Long> committed(String group) {
        return Wait.result(groups.fetchOffsets(List.of(new CommittedOffsetQuery(group, Set.of(TOPIC))))).get(0).stream()
                .map(CommittedOffset::offset)
                .toList();
    }

    /** Makes node 2 the leader after it has left the ISR. */
    private void electUncleanly() {
        Wait.result(metadata.releaseLease(2, epochs[2]));
        Wait.result(metadata.releaseLease(1, epochs[1]));
        register(2);
        PartitionId id = new PartitionId(TOPIC, 0);
        assertThat(Wait.result(metadata.elect(ElectionType.UNCLEAN, Set.of(id))))
                .containsEntry(id, ElectionOutcome.ELECTED);
    }

    private void reportEpochStart(long offset) {
        int epoch = Integer.parseInt(query("SELECT leader_epoch FROM rowlock.v_partitions WHERE partition = 0"));
        Wait.result(metadata.reportProgress(List.of(new PartitionProgress(TOPIC, 0, epoch, 0, 100, offset))));
    }

    @Test
    void aPositionContinuesTheCommittedOffsetAndRejectsMembers() {
        assertThat(commit(offset(KEY, 5, true))).isEmpty();
        assertThat(consume("4")).isFalse();
        assertThat(commit(offset(KEY, 6, true))).isEmpty();
        assertThat(consume("6")).isTrue();

        assertThat(commit(offset(KEY, 50, true))).containsExactly(KEY);
        assertThat(commit(offset(KEY, 50, true), offset(new OffsetKey("g", TOPIC, 1), 50, true)))
                .containsExactly(KEY);
        assertThat(committed("g")).containsExactlyInAnyOrder(7L, 50L);
        assertThat(query("SELECT committed_offset FROM rowlock.v_lag WHERE partition = 0"))
                .isEqualTo("7");
    }

    @Test
    void aNonMemberResetsAPosition() {
        consume("9");
        commit(offset(KEY, 3, false), offset(KEY, 50, true));
        assertThat(committed("g")).containsExactly(3L);
        assertThatThrownBy(() -> consume("10, 10")).hasMessageStartingWith("RL001");
        assertThat(consume("3, 3")).isTrue();
        assertThat(committed("g")).containsExactly(4L);
        commit(offset(KEY, 1, false));
        assertThat(committed("g")).containsExactly(1L);
    }

    /** The store leaves out an offset that it has just written. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepeatedResetReachesAPositionThatHasAppearedMeanwhile(boolean besideAChange) {
        OffsetKey other = new OffsetKey("other", TOPIC, 0);
        commit(offset(KEY, 3, false), offset(other, 1, true));
        assertThat(consume("3, 3")).isTrue();
        commit(offset(KEY, 3, false), offset(other, besideAChange ? 2 : 1, true));

        assertThat(committed("g")).containsExactly(3L);
        assertThat(consume("3, 3")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResetOutlastsTheOpenTransactionOfTheFirstRecord(boolean inBatch) throws SQLException {
        commit(offset(KEY, 9, false));
        try (Connection zombie = begin()) {
            assertThat(consume(zombie, "9, 9")).isTrue();
            if (inBatch) {
                commit(offset(KEY, 3, false), offset(new OffsetKey("other", TOPIC, 0), 1, true));
            } else {
                commit(offset(KEY, 3, false));
            }
            zombie.commit();
        }
        assertThat(commit(offset(KEY, 50, true))).containsExactly(KEY);
        Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO)));

        assertThat(committed("g")).containsExactly(3L);
        assertThatThrownBy(() -> consume("10, 10")).hasMessageStartingWith("RL001");
        assertThat(consume("3, 3")).isTrue();
        assertThat(committed("g")).containsExactly(4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedPositionIsAnOrdinaryOffsetAgain(boolean wholeGroup) {
        consume("9");
        Wait.result(
                wholeGroup ? groups.deleteGroups(held, Set.of("g")) : groups.deleteOffsets(held, List.of(KEY, KEY)));
        assertThat(committed("g")).isEmpty();
        assertThat(commit(offset(KEY, 2, true))).isEmpty();
        assertThat(committed("g")).containsExactly(2L);
        Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ofDays(1))));
        assertThat(query("SELECT count(*) FROM rowlock.consumer_position")).isEqualTo("0");
    }

    @Test
    void aPositionAndItsGroupNeverExpire() {
        consume("9");
        assertThat(Wait.result(groups.loadGroups(held.keySet()))).containsExactly(GroupSnapshot.empty("g"));
        commit(offset(KEY, 3, false));
        assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .isEmpty();
        assertThat(committed("g")).containsExactly(3L);
    }

    @Test
    void onlyAnUncleanElectionLowersAPosition() {
        consume("9");
        reportEpochStart(0);
        assertThat(committed("g")).containsExactly(10L);
        electUncleanly();
        assertThatThrownBy(() -> consume("6")).hasMessageStartingWith("40001");
        reportEpochStart(6);
        assertThat(committed("g")).containsExactly(6L);
        assertThat(consume("5")).isFalse();
        assertThat(consume("6")).isTrue();
        assertThat(consume("6")).isFalse();
        assertThat(committed("g")).containsExactly(7L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOpenTransactionDelaysNothingElse(boolean isFirstRecord) throws Exception {
        OffsetKey other = new OffsetKey("other", TOPIC, 0);
        commit(offset(KEY, 1, true));
        if (!isFirstRecord) {
            consume("1");
        }
        try (Connection application = begin()) {
            assertThat(consume(application, "2")).isTrue();

            commit(offset(KEY, 0, false), offset(other, 8, true));
            assertThat(committed("g")).containsExactly(0L);
            assertThat(query("SELECT rowlock.consume('other', 't', 0, 8)")).isEqualTo("t");
            Wait.result(groups.writeGroups(held, List.of(GroupSnapshot.empty("g"))));
            Wait.result(groups.deleteOffsets(held, List.of(KEY)));
            Wait.result(groups.deleteGroups(held, Set.of("g")));
            electUncleanly();
            reportEpochStart(4);
            takeSlots(2);
            assertThat(committed("other")).containsExactly(4L);
            Wait.result(metadata.deleteTopics(List.of(TOPIC)));
            assertThat(query("SELECT count(*) FROM rowlock.topic")).isEqualTo("0");
            assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                    .as("a group that would read a re-created topic")
                    .isEmpty();
            query("UPDATE rowlock.former_reader SET deleted_at = deleted_at - interval '31 days'");
            Set<String> expired =
                    new HashSet<>(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))));
            expired.addAll(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))));
            assertThat(expired).containsExactly("other");
            application.commit();
        }
        assertThat(committed("g")).isEmpty();
        Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO)));
        assertThat(query("SELECT count(*) FROM rowlock.consumer_position")).isEqualTo("0");
    }

    @Test
    void anUnknownPartitionIsRejected() {
        assertThatThrownBy(() -> query("SELECT rowlock.consume('g', 't', 2, 0)"))
                .hasMessageStartingWith("42704");
    }

    @Test
    void theAclsOfTheSessionUserApply() {
        String user = "User:" + query("SELECT session_user");
        enforce(false, Set.of());
        assertDenied();
        enforce(true, Set.of());
        assertThat(consume("0")).isTrue();
        acl(ResourceType.GROUP, LITERAL, "*", "User:other", "*", AclOperation.READ, ALLOW);
        assertDenied();
        acl(ResourceType.GROUP, LITERAL, "g", user, "10.0.0.1", AclOperation.READ, ALLOW);
        acl(ResourceType.GROUP, LITERAL, "g", user, "*", AclOperation.DESCRIBE, ALLOW);
        acl(ResourceType.GROUP, PREFIXED, "gg", user, "*", AclOperation.READ, ALLOW);
        assertDenied();
        acl(ResourceType.GROUP, PREFIXED, "g", user, "*", AclOperation.READ, ALLOW);
        assertThat(consume("1")).isTrue();
        enforce(false, Set.of());
        assertDenied();
        acl(ResourceType.TOPIC, LITERAL, "t", "User:*", "*", AclOperation.ALL, ALLOW);
        assertThat(consume("2")).isTrue();
        acl(ResourceType.TOPIC, LITERAL, "*", user, "10.0.0.1", AclOperation.READ, DENY);
        assertDenied();
        enforce(false, Set.of(user));
        assertThat(consume("3")).isTrue();
    }

    private void assertDenied() {
        assertThatThrownBy(() -> consume("0")).hasMessageStartingWith("42501");
    }

    private void enforce(boolean allowIfNoAcl, Set<String> superUsers) {
        Wait.result(metadata.updateEntries(entries -> {
            new NodeSecurity(true, null)
                    .withAuthorization(allowIfNoAcl, superUsers)
                    .store(entries, 1);
            return true;
        }));
    }

    private void acl(
            ResourceType type,
            PatternType pattern,
            String name,
            String principal,
            String host,
            AclOperation operation,
            Permission permission) {
        Acl acl = new Acl(type, pattern, name, principal, host, operation, permission);
        Wait.result(metadata.updateEntries(entries -> AclRules.create(entries, List.of(acl))));
    }

    @Test
    void anInboxDoesNotSilentlyDropItsPositionsInADeletedTopic() {
        query("SELECT rowlock.open_inbox('i', 't', from_group => 'g', start_offsets => '{2}')");
        Wait.result(metadata.deleteTopics(List.of(TOPIC)));

        assertThatThrownBy(() -> query("SELECT rowlock.drop_inbox('i')")).hasMessageContaining("deleted topic");
    }

    /** Stands in for the node that fills the inbox. */
    private void fillInbox(int partition, long nextOffset, long... unprocessed) {
        query("UPDATE rowlock.sink SET topic_id = '" + TOPIC + "'");
        query("""
                INSERT INTO rowlock.sink_position SELECT id, %1$s, 0, %2$s, %2$s FROM rowlock.sink
                ON CONFLICT (sink_id, partition) DO UPDATE SET next_offset = %2$s""".formatted(partition, nextOffset));
        for (long offset : unprocessed) {
            query("""
                    INSERT INTO rowlock.inbox_record (id, sink_id, due, record_offset, record_millis, partition, size)
                    SELECT nextval('rowlock.outbox_id'), id, now(), %s, 0, %s, 0 FROM rowlock.sink""".formatted(offset, partition));
        }
    }

    private List<SavedOffset> backUp() throws SQLException {
        return Sql.inAutoCommit(dataSource, SavedOffsetRows::read);
    }

    private void restore(List<SavedOffset> offsets) throws SQLException {
        try (Connection connection = connect()) {
            SavedOffsetRows.write(new Sql(connection), offsets);
        }
    }

    private void restoreCluster() throws Exception {
        List<SavedOffset> offsets = backUp();
        createCluster();
        restore(offsets);
    }

    private String inboxOffsets() {
        return query("SELECT next_offsets FROM rowlock.v_inboxes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", start_offsets => '{2}'", ", from_group => 'g', start_offsets => '{2}'"})
    void aRestoredInboxContinuesAtItsOldestUnprocessedRecords(String arguments) throws Exception {
        String open = "SELECT rowlock.open_inbox('i', 't'" + arguments + ")";
        commit(offset(KEY, 2, true));
        query(open);
        fillInbox(0, 50, 47, 41);
        fillInbox(1, 30);

        restoreCluster();
        restoreCluster();
        query(open);

        assertThat(inboxOffsets()).isEqualTo("{\"0\": 41, \"1\": 30}");
        assertThat(query("SELECT string_agg(group_id || ' ' || committed_offset, ',') FROM rowlock.group_offset"))
                .isEqualTo(arguments.contains("from_group") ? "null" : "g 2");
    }

    @Test
    void aRestoredInboxContinuesAlthoughItIsOpenedWithoutItsGroup() throws Exception {
        query("SELECT rowlock.open_inbox('i', 't', from_group => 'g', start_offsets => '{2}')");
        fillInbox(0, 50, 41);
        fillInbox(1, 30);

        restoreCluster();
        query("SELECT rowlock.open_inbox('i', 't')");

        assertThat(inboxOffsets()).isEqualTo("{\"0\": 41, \"1\": 30}");
    }

    /** The libraries would start a partition without an offset at its end. */
    @Test
    void aRestoredInboxSkipsNothingOfAReplayThatHasNotBegun() throws Exception {
        commit(offset(KEY, 20, true));
        query("SELECT rowlock.open_inbox('i', 't', from_group => 'g')");
        fillInbox(0, 50);
        Wait.result(metadata.reportProgress(List.of(new PartitionProgress(TOPIC, 0, 0, 7, 100, 0))));
        query("SELECT rowlock.replay_inbox('i', start_time => now())");

        restoreCluster();
        query("SELECT rowlock.open_inbox('i', 't', from_group => 'g', start_offsets => '{100,100}')");

        assertThat(inboxOffsets()).isEqualTo("{\"0\": 7, \"1\": 0}");
    }

    /** A restore of one topic leaves the inbox in place. */
    @ParameterizedTest
    @ValueSource(strings = {"NULL", "'g'"})
    void anInboxThatStillExistsKeepsItsOffsetsToItself(String group) throws SQLException {
        query("SELECT rowlock.open_inbox('i', 't', start_offsets => '{2}', from_group => " + group + ")");
        fillInbox(0, 50);

        restore(backUp());

        assertThat(query("SELECT count(*) FROM rowlock.group_offset")).isEqualTo("0");
        query("SELECT rowlock.drop_inbox('i')");
    }

    @Test
    void aGroupWithOnlyPositionsGetsOneInAnAddedPartitionDespiteAnOpenTransaction() throws SQLException {
        consume("6");
        try (Connection open = begin()) {
            consume(open, "7");
            assertThat(addPartitions(1)).isInstanceOf(AddPartitionsResult.Added.class);
            open.rollback();
        }

        assertThat(committed("g")).containsExactlyInAnyOrder(7L, 0L);
    }

    @Test
    void addedPartitionsMayNeedOnlyALimitedNumberOfOffsets() {
        int groupCount = 500;
        commit(IntStream.range(0, groupCount)
                .mapToObj(i -> offset(new OffsetKey("g" + i, TOPIC, 0), 1, false))
                .toArray(OffsetCommit[]::new));
        int most = NewPartitions.OFFSETS_MAX / groupCount;

        assertThat(addPartitions(most + 1)).isEqualTo(new AddPartitionsResult.TooManyOffsets(groupCount));
        assertThat(addPartitions(most)).isInstanceOf(AddPartitionsResult.Added.class);
        assertThat(committed("g7")).hasSize(most + 1);
    }

    private AddPartitionsResult addPartitions(int count) {
        return Wait.result(metadata.addPartitions(
                        List.of(new NewPartitions(TOPIC, 2, Collections.nCopies(count, List.of(1))).withOffsets())))
                .get(0);
    }

    @Test
    void aStockGroupGetsOffsetsInAContinuedTopicAndStillExpires() {
        commit(offset(KEY, 5, false));
        query("UPDATE rowlock.committed_offset SET committed_at = committed_at - interval '3 days'");
        DeletedName name = new DeletedName("t", TOPIC, 0, 0, new TopicStart(1, List.of(9L)), false, 2, 1, Map.of());
        Wait.result(metadata.deleteTopics(List.of(TOPIC), List.of(name)));
        assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .isEmpty();

        Wait.result(metadata.createTopics(
                List.of(new NewTopic(UUID.randomUUID(), "t", false, List.of(List.of(1)), Map.of()))));

        assertThat(query("SELECT concat_ws(' ', group_id, committed_offset, committed_at < now() - interval '2 days')"
                        + " FROM rowlock.committed_offset"))
                .isEqualTo("g 9 t");
    }

    @Test
    void onlyTheLibrariesGroupsGetOffsetsInATopicThatStartsAgain() {
        commit(
                offset(new OffsetKey("stock", TOPIC, 0), 5, false),
                new OffsetCommit(KEY, 5, -1, LibraryOffsets.KEEP, null));
        Wait.result(metadata.deleteTopics(List.of(TOPIC)));
        assertThat(Wait.result(groups.expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .containsExactly("stock");

        Wait.result(metadata.createTopics(
                List.of(new NewTopic(UUID.randomUUID(), "t", false, List.of(List.of(1)), Map.of()))));

        assertThat(
                        query(
                                "SELECT string_agg(concat_ws(' ', group_id, committed_offset, metadata), ',') FROM rowlock.v_committed_offsets"))
                .isEqualTo("g 0 rowlock-keep");
    }
}
