package io.rowlock.store.group;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the SQL views of groups. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
class PostgresGroupViewsTest {

    private static final Duration TTL = Duration.ofMinutes(5);
    private static final UUID ORDERS = new UUID(7, 7);

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;
    private Map<Integer, Long> held = Map.of();

    @Inject
    PostgresGroupViewsTest(
            AgroalDataSource dataSource, PostgresMetadataStore metadata, PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
    }

    @BeforeEach
    void aNodeWithATopic() throws Exception {
        TestDatabase.empty(dataSource);
        long brokerEpoch = ((Registered)
                        Wait.result(metadata.register(new NodeRegistration(4, new UUID(1, 1), null, Map.of(), TTL))))
                .brokerEpoch();
        Wait.result(metadata.createTopics(
                List.of(new NewTopic(ORDERS, "orders", false, Collections.nCopies(4, List.of(4)), Map.of()))));
        held = SlotGrant.epochs(Wait.result(groups.takeSlots(4, brokerEpoch, epochs(groups), true)));
    }

    /** Of all slots. */
    static Map<Integer, Long> epochs(CoordinatorStore groups) throws Exception {
        List<SlotHolder> holders = Wait.result(groups.slotHolders());
        return IntStream.range(0, holders.size())
                .boxed()
                .collect(
                        Collectors.toMap(slot -> slot, slot -> holders.get(slot).epoch()));
    }

    /** Each row as one line. */
    private String ask(String columns, String view) throws SQLException {
        return TestDatabase.ask(
                dataSource,
                "SELECT coalesce(string_agg(concat_ws(' ', " + columns + "), E'\\n'), '') FROM rowlock." + view);
    }

    private void write(GroupSnapshot group) throws Exception {
        assertThat(Wait.result(groups.writeGroups(held, List.of(group)))).isEmpty();
    }

    private void commit(int partition, long offset) throws Exception {
        OffsetCommit commit = new OffsetCommit(new OffsetKey("billing", ORDERS, partition), offset, 2, "note", null);
        assertThat(Wait.result(groups.commitOffsets(held, List.of(commit))).lostSlots())
                .isEmpty();
    }

    private static GroupSnapshot billing() {
        ByteBuf assignment = Unpooled.buffer();
        assignment.writeShort(1).writeInt(1).writeShort(6).writeBytes("orders".getBytes(US_ASCII));
        assignment.writeInt(2).writeInt(0).writeInt(3).writeInt(-1);
        MemberSnapshot leader = new MemberSnapshot(
                "m-1",
                "till-1",
                "c-1",
                "/10.0.0.1",
                45_000,
                300_000,
                List.of(new JoinProtocol("range", Bytes.EMPTY), new JoinProtocol("sticky", Bytes.EMPTY)),
                Bytes.of(ByteBufUtil.getBytes(assignment)));
        MemberSnapshot idle = new MemberSnapshot(
                "m-2",
                null,
                "c-2",
                "/10.0.0.2",
                45_000,
                300_000,
                List.of(new JoinProtocol("range", Bytes.EMPTY)),
                Bytes.EMPTY);
        return new GroupSnapshot(
                "billing",
                ClassicGroupState.STABLE,
                "consumer",
                3,
                "range",
                "m-1",
                Set.of("orders"),
                List.of(leader, idle));
    }

    @Test
    void groupsAreSeenWithTheirMembersAndOffsets() throws Exception {
        write(billing());
        commit(0, 5);
        commit(1, 6);
        assertThat(ask(
                        "group_id, phase, members, committed_offsets, protocol_type, protocol, generation,"
                                + " subscribed_topics, coordinator",
                        "v_groups"))
                .isEqualTo("billing Stable 2 2 consumer range 3 {orders} 4");
        assertThat(ask(
                        "group_id, member_id, instance_id, client_id, client_host, leads, protocols, assigned_partitions",
                        "v_group_members"))
                .isEqualTo("billing m-1 till-1 c-1 /10.0.0.1 t {range,sticky} {\"orders\": [0, 3]}\n"
                        + "billing m-2 c-2 /10.0.0.2 f {range}");
        assertThat(ask(
                        "group_id, topic, partition, committed_offset, leader_epoch, metadata, expires_at",
                        "v_committed_offsets"))
                .isEqualTo("billing orders 0 5 2 note\nbilling orders 1 6 2 note");
    }

    @Test
    void lagIsCountedToWhatWasLastReported() throws Exception {
        for (int partition = 0; partition < 3; partition++) {
            commit(partition, 10);
        }
        commit(3, -1);
        Wait.result(metadata.reportProgress(List.of(
                new PartitionProgress(ORDERS, 0, 0, 0, 25, 0),
                new PartitionProgress(ORDERS, 1, 0, 0, 9, 0),
                new PartitionProgress(ORDERS, 3, 0, 0, 9, 0))));
        assertThat(ask(
                        "topic, partition, committed_offset, coalesce(high_watermark::text, '-'),"
                                + " coalesce(lag::text, '-'), reported_at IS NOT NULL",
                        "v_lag"))
                .isEqualTo("""
                        orders 0 10 25 15 t
                        orders 1 10 9 0 t
                        orders 2 10 - - f
                        orders 3 -1 9 9 t""");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPartitionWithoutACommitLagsByAllItsRecords(boolean onlySubscribes) throws Exception {
        if (onlySubscribes) {
            write(billing());
        } else {
            commit(0, 9);
        }
        Wait.result(metadata.reportProgress(IntStream.range(0, 4)
                .mapToObj(partition -> new PartitionProgress(ORDERS, partition, 0, partition, 10, 0))
                .toList()));

        assertThat(ask("lag", "v_lag").lines()).containsExactly(onlySubscribes ? "10" : "1", "9", "8", "7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing-of-the-european-shops", "z\u0142oty \ud83d\ude00!"})
    void aGroupWithOnlyPositionsHasItsCoordinator(String id) throws Exception {
        TestDatabase.run(
                dataSource, "INSERT INTO rowlock.consumer_position VALUES ('%s', '%s', 0, 1)".formatted(id, ORDERS));

        assertThat(ask("group_id, phase, committed_offsets, coordinator, group_type", "v_groups"))
                .isEqualTo(id + " Empty 1 4 classic");
        assertThat(ask("slot, rowlock.slot_of(group_id, 16384)", "position_only_group"))
                .isEqualTo(CoordinatorSlots.of(id) + " " + CoordinatorSlots.of(id, 16_384));
        assertThat(Wait.result(groups.positionOnlyGroups())).containsExactly(id);
    }

    @Test
    void anOffsetIsBeyondTheEndOnceNoLaterReportCanExplainIt() throws Exception {
        commit(0, 10);
        commit(1, 11);
        commit(2, 11);
        TestDatabase.run(dataSource, """
                INSERT INTO rowlock.consumer_position (group_id, topic_id, partition_index, next_offset, updated_at)
                VALUES ('billing', '%s', 3, 11, now())""".formatted(ORDERS));
        Wait.result(metadata.reportProgress(IntStream.range(0, 4)
                .mapToObj(partition -> new PartitionProgress(ORDERS, partition, 0, 0, 10, 0))
                .toList()));
        TestDatabase.run(dataSource, """
                UPDATE rowlock.committed_offset SET committed_at = now() + CASE partition_index WHEN 2 THEN 1 ELSE -1 END * interval '1 h';
                UPDATE rowlock.consumer_position SET updated_at = now() - interval '1 h';
                UPDATE rowlock.partition_progress SET reported_at = now() - interval '2 h'""");

        assertThat(ask("partition, lag, beyond_end", "v_lag")).isEqualTo("0 0 f\n1 0 t\n2 0 f\n3 0 t");
        assertThat(ask("partition, beyond_end", "v_positions")).isEqualTo("3 t");

        // The last report is from a former leader.
        TestDatabase.run(dataSource, "UPDATE rowlock.topic_partition SET leader_epoch = leader_epoch + 1");
        assertThat(ask("partition", "v_lag WHERE beyond_end")).isEmpty();
    }

    @Test
    void coordinatorsAreSeenWithTheirSlots() throws Exception {
        write(billing());
        assertThat(ask("slot, node_id, alive, groups", "v_coordinators WHERE groups > 0"))
                .isEqualTo(CoordinatorSlots.of("billing") + " 4 t 1");
        TestDatabase.ageLeases(dataSource, TTL);
        assertThat(ask("node_id, alive", "v_coordinators WHERE slot = 0")).isEqualTo("4 f");
    }

    @Test
    void aPhaseBeginsWhenItChanges() throws Exception {
        write(billing());
        String since = "SELECT phase_since FROM rowlock.v_groups";
        String before = TestDatabase.ask(dataSource, since);
        write(billing());
        assertThat(TestDatabase.ask(dataSource, since)).isEqualTo(before);
        write(new GroupSnapshot("billing", ClassicGroupState.EMPTY, "consumer", 4, null, null, null, List.of()));
        assertThat(TestDatabase.ask(dataSource, since)).isNotEqualTo(before);
    }
}
