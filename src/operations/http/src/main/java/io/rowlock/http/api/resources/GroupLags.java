package io.rowlock.http.api.resources;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.result.GroupOffset;
import io.rowlock.admin.result.GroupSummary;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.records.RecordAges;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Sorting;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Describes groups with their lag, for one request. */
final class GroupLags {

    /** A list has no members and lag for the groups that it reaches later than this. */
    private static final Duration DETAILS_TIME = Duration.ofSeconds(3);

    static final Parameter<String> TYPE = Parameter.choice(
            "type",
            "Only groups of this type.",
            GroupAdmin.CLASSIC,
            GroupAdmin.CONSUMER,
            GroupAdmin.SHARE,
            GroupAdmin.STREAMS);
    static final Parameter<String> TOPIC = Parameter.text(
            "topic",
            "Only groups with an offset or an assignment in this topic. The lag then covers only this topic. "
                    + "Groups that the node cannot describe within 3 seconds stay in the list, with null topics.");
    static final Parameter<Boolean> TIME_LAG =
            Parameter.flag("timeLag", "Whether to find `lagMs`, which reads a record of each partition with lag.");

    static final Sorting<GroupSummary> GROUP_ORDERS = new Sorting<GroupSummary>()
            .by("id", GroupSummary::id)
            .by("type", GroupSummary::type)
            .by("state", GroupSummary::state)
            .by("members", GroupSummary::members)
            .by("lag", GroupSummary::lag)
            .by("lagMs", GroupSummary::lagMs);

    static final Sorting<GroupOffset> OFFSET_ORDERS = new Sorting<GroupOffset>()
            .by("topic", GroupOffset::topic)
            .by("partition", GroupOffset::partition)
            .by("lag", GroupOffset::lag)
            .by("lagMs", GroupOffset::lagMs);

    private final Call call;
    private final boolean timeLag;
    private final @Nullable String topic;
    private final Deadline deadline = Deadline.after(DETAILS_TIME);

    /** Has null for a group that is denied, unavailable or gone, and no entry for one that was not reached in time. */
    private final Map<GroupAdmin.Listed, @Nullable GroupDescription> details = new HashMap<>();

    GroupLags(Call call) {
        this.call = call;
        this.timeLag = call.parameters().get(TIME_LAG);
        this.topic = call.parameters().find(TOPIC);
    }

    GroupSummary describe(GroupAdmin.Listed listed) {
        details.put(listed, GroupDescription.read(call.session(), listed));
        return summaries(List.of(listed)).get(0);
    }

    PartialPage<GroupSummary> list() {
        String type = call.parameters().find(TYPE);
        Map<String, GroupAdmin.Listed> groups = new TreeMap<>();
        Set<Integer> unreachable = GroupAdmin.listAll(call.bestEffort(), groups).keySet();
        groups.keySet().removeIf(call.parameters().filter().negate());
        groups.values().removeIf(group -> type != null && !group.type().equals(type));
        groups.values().removeIf(group -> topic != null && !mayConsumeTopic(group));
        return GROUP_ORDERS
                .page(call.parameters(), groups.values(), this::summaries)
                .withUnreachable(List.copyOf(unreachable));
    }

    private boolean mayConsumeTopic(GroupAdmin.Listed listed) {
        GroupDescription group = detailsOf(listed);
        return group == null
                ? !details.containsKey(listed)
                : group.partitionIds().stream().anyMatch(this::isSelected);
    }

    private boolean isSelected(TopicPartition partition) {
        return topic == null || partition.topic().equals(topic);
    }

    private @Nullable GroupDescription detailsOf(GroupAdmin.Listed listed) {
        if (!details.containsKey(listed) && !deadline.hasPassed()) {
            details.put(listed, call.detail(session -> GroupDescription.read(session, listed)));
        }
        return details.get(listed);
    }

    private List<GroupSummary> summaries(List<GroupAdmin.Listed> groups) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (GroupAdmin.Listed listed : groups) {
            GroupDescription group = detailsOf(listed);
            if (group != null) {
                group.partitionIds().stream()
                        .filter(group::countsLagIn)
                        .filter(this::isSelected)
                        .forEach(partitions::add);
            }
        }
        Map<TopicPartition, Offsets.Range> ranges = Offsets.visibleRanges(call.bestEffort(), partitions);
        RecordAges ages = new RecordAges(call);
        return groups.stream().map(listed -> summary(listed, ranges, ages)).toList();
    }

    /** @param ranges only of the selected topic, so the lag covers no other */
    private GroupSummary summary(GroupAdmin.Listed listed, Map<TopicPartition, Offsets.Range> ranges, RecordAges ages) {
        GroupDescription group = details.get(listed);
        if (group == null) {
            return GroupSummary.of(listed);
        }
        List<GroupDescription.Partition> counted = group.partitions(ranges).stream()
                .filter(each -> group.countsLagIn(each.id()) && isSelected(each.id()))
                .toList();
        Map<TopicPartition, Long> times = timeLag ? ages.of(counted) : Map.of();
        return GroupSummary.of(
                listed,
                group,
                ranges,
                counted,
                timeLag && times.size() == counted.size()
                        ? times.values().stream().reduce(0L, Math::max)
                        : null);
    }

    Page<GroupOffset> offsets(GroupAdmin.Listed listed) {
        GroupDescription group = GroupDescription.read(call.session(), listed);
        return OFFSET_ORDERS.page(call.parameters(), group.partitionIds(), some -> offsets(group, Set.copyOf(some)));
    }

    private List<GroupOffset> offsets(GroupDescription group, Set<TopicPartition> shown) {
        List<GroupDescription.Partition> partitions =
                group.partitions(Offsets.visibleRanges(call.bestEffort(), shown)).stream()
                        .filter(each -> shown.contains(each.id()))
                        .toList();
        Map<TopicPartition, Long> times = timeLag ? new RecordAges(call).of(partitions) : Map.of();
        return partitions.stream()
                .map(each -> GroupOffset.of(each, times.get(each.id())))
                .toList();
    }
}
