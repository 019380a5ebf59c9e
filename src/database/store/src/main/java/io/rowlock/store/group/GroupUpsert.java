package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes whole classic groups in one statement. A member's row is keyed by its position in the group, and is not rewritten if
 * it is unchanged.
 */
public final class GroupUpsert {

    /** Each {@code unnest} yields one kind of row. Rows refer to a group by its number and to a member by its place. */
    private static final String WRITE = SlotRows.OWNED + """
            , given AS MATERIALIZED (
                SELECT c.*
                FROM unnest(?::integer[], ?::smallint[], ?::text[], ?::text[], ?::text[], ?::integer[], ?::text[], ?::text[], ?::boolean[])
                    AS c (number, slot, group_id, phase, protocol_type, generation, protocol, leader, subscribes)
                JOIN owned USING (slot)
            ), subscribed AS (
                SELECT number, array_agg(topic) AS topics
                FROM unnest(?::integer[], ?::text[]) AS s (number, topic)
                GROUP BY number
            ), kept_group AS (
                INSERT INTO rowlock.consumer_group AS kept (
                    group_id, slot, phase, protocol_type, generation, protocol, leader, subscribed_topics)
                SELECT
                    group_id, slot, phase, protocol_type, generation, protocol, leader,
                    CASE WHEN subscribes THEN coalesce(topics, '{}') END
                FROM given
                LEFT JOIN subscribed USING (number)
                ORDER BY group_id
                ON CONFLICT (group_id) DO UPDATE
                SET phase = excluded.phase,
                    phase_since = CASE WHEN kept.phase = excluded.phase THEN kept.phase_since ELSE clock_timestamp() END,
                    protocol_type = excluded.protocol_type,
                    %s,
                    generation = excluded.generation,
                    protocol = excluded.protocol,
                    leader = excluded.leader,
                    subscribed_topics = excluded.subscribed_topics,
                    (group_type, assignment_epoch, topics_hash, metadata_version, details) = (DEFAULT, NULL, NULL, NULL, NULL)
            ), protocols AS (
                SELECT
                    number, place,
                    array_agg(name ORDER BY preference) AS names,
                    array_agg(metadata ORDER BY preference) AS metadata
                FROM unnest(?::integer[], ?::integer[], ?::text[], ?::bytea[])
                    WITH ORDINALITY AS p (number, place, name, metadata, preference)
                GROUP BY number, place
            ), members AS MATERIALIZED (
                SELECT group_id, m.*
                FROM unnest(?::integer[], ?::integer[], ?::text[], ?::text[], ?::text[], ?::text[], ?::integer[], ?::integer[], ?::bytea[], ?::text[])
                    AS m (number, place, member_id, instance_id, client_id, client_host, session_timeout_ms,
                          rebalance_timeout_ms, assignment, assigned_partitions)
                JOIN given USING (number)
            ), gone AS (
                DELETE FROM rowlock.group_member AS m
                USING given AS g
                WHERE m.group_id = g.group_id
                  AND NOT EXISTS (
                      SELECT 1 FROM members AS n WHERE n.group_id = m.group_id AND n.place = m.place
                  )
            ), kept_member AS (
                INSERT INTO rowlock.group_member AS kept (
                    group_id, place, member_id, instance_id, client_id, client_host, session_timeout_ms,
                    rebalance_timeout_ms, protocol_names, protocol_metadata, assignment, assigned_partitions)
                SELECT
                    group_id, place, member_id, instance_id, client_id, client_host, session_timeout_ms,
                    rebalance_timeout_ms, coalesce(names, '{}'), coalesce(metadata, '{}'), assignment,
                    assigned_partitions::jsonb
                FROM members
                LEFT JOIN protocols USING (number, place)
                ORDER BY group_id, place
                ON CONFLICT (group_id, place) DO UPDATE
                SET member_id = excluded.member_id,
                    instance_id = excluded.instance_id,
                    client_id = excluded.client_id,
                    client_host = excluded.client_host,
                    session_timeout_ms = excluded.session_timeout_ms,
                    rebalance_timeout_ms = excluded.rebalance_timeout_ms,
                    protocol_names = excluded.protocol_names,
                    protocol_metadata = excluded.protocol_metadata,
                    assignment = excluded.assignment,
                    assigned_partitions = excluded.assigned_partitions,
                    (member_epoch, rack_id, subscribed_topics, subscribed_regex, matched_topics, server_assignor,
                     target_partitions, reconciliation, details) = (NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
                WHERE kept.* IS DISTINCT FROM excluded.*
            )
            SELECT slot FROM owned
            """.formatted(GroupRows.SET_REUSED.formatted("kept"));

    private record Subscription(int group, String topic) {}

    private record Member(int group, int place, String protocolType, MemberSnapshot snapshot) {}

    private record Protocol(Member member, JoinProtocol protocol) {}

    private final List<GroupSnapshot> groups;
    private final List<Integer> numbers = new ArrayList<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<Protocol> protocols = new ArrayList<>();

    /** @param groups without duplicates */
    public GroupUpsert(List<GroupSnapshot> groups) {
        this.groups = groups;
        for (int number = 0; number < groups.size(); number++) {
            add(number, groups.get(number));
        }
    }

    private void add(int number, GroupSnapshot group) {
        numbers.add(number);
        if (group.subscribedTopics() != null) {
            for (String topic : group.subscribedTopics()) {
                subscriptions.add(new Subscription(number, topic));
            }
        }
        String type = group.protocolType() == null ? "" : group.protocolType();
        for (int place = 0; place < group.members().size(); place++) {
            Member member = new Member(number, place, type, group.members().get(place));
            members.add(member);
            for (JoinProtocol protocol : member.snapshot().protocols()) {
                protocols.add(new Protocol(member, protocol));
            }
        }
    }

    /** Returns the slots that are lost. */
    public Set<Integer> run(Sql sql, Map<Integer, Long> held) {
        return SlotRows.writeAndGetLost(sql, WRITE, held, groupColumns(held), protocolColumns(), memberColumns());
    }

    private Sql.Parameters groupColumns(Map<Integer, Long> held) {
        return Sql.parameters(
                Sql.ints(numbers),
                SlotRows.slotsOf(held, groups, GroupSnapshot::groupId),
                Sql.storedIds(groups, GroupSnapshot::groupId),
                Sql.storedTexts(groups, group -> group.phase().displayName()),
                Sql.storedTexts(groups, GroupSnapshot::protocolType),
                Sql.ints(groups, GroupSnapshot::generation),
                Sql.storedTexts(groups, GroupSnapshot::protocol),
                Sql.storedTexts(groups, GroupSnapshot::leader),
                Sql.column("bool", groups, group -> group.subscribedTopics() != null),
                Sql.ints(subscriptions, Subscription::group),
                Sql.storedTexts(subscriptions, Subscription::topic));
    }

    private Sql.Parameters protocolColumns() {
        return Sql.parameters(
                Sql.ints(protocols, one -> one.member().group()),
                Sql.ints(protocols, one -> one.member().place()),
                Sql.storedTexts(protocols, one -> one.protocol().name()),
                protocols.stream().map(one -> one.protocol().metadata().array()).toArray(byte[][]::new));
    }

    private Sql.Parameters memberColumns() {
        List<MemberSnapshot> snapshots = members.stream().map(Member::snapshot).toList();
        return Sql.parameters(
                Sql.ints(members, Member::group),
                Sql.ints(members, Member::place),
                Sql.storedTexts(snapshots, MemberSnapshot::memberId),
                Sql.storedTexts(snapshots, MemberSnapshot::instanceId),
                Sql.storedTexts(snapshots, MemberSnapshot::clientId),
                Sql.storedTexts(snapshots, MemberSnapshot::clientHost),
                Sql.ints(snapshots, MemberSnapshot::sessionTimeoutMs),
                Sql.ints(snapshots, MemberSnapshot::rebalanceTimeoutMs),
                snapshots.stream().map(member -> member.assignment().array()).toArray(byte[][]::new),
                Sql.storedTexts(
                        members,
                        member -> AssignedPartitions.asJson(
                                member.protocolType(), member.snapshot().assignment())));
    }
}
