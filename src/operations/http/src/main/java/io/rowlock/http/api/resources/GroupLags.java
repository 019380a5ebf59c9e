package io.rowlock.http.api.resources;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.TopicConsumers;
import io.rowlock.admin.result.Blocker;
import io.rowlock.admin.result.GroupOffset;
import io.rowlock.admin.result.GroupSummary;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Sorting;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes groups with their lag, for one request. */
final class GroupLags {

    /** A list does not count the members of the groups that it reaches later than this. */
    private static final Duration MEMBERS_TIME = Duration.ofSeconds(3);

    static final Parameter<String> TYPE = Parameter.choice(
            "type",
            "Only groups of this type.",
            GroupAdmin.CLASSIC,
            GroupAdmin.CONSUMER,
            GroupAdmin.SHARE,
            GroupAdmin.STREAMS);
    static final Parameter<String> TOPIC = Parameter.text(
            "topic",
            "Only groups with an offset in this topic, or members that subscribe to it. The lag then covers only this topic.");
    static final Parameter<Boolean> TIME_LAG = Parameter.flag("timeLag", "Whether to include `lagMs`.");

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
    private final Deadline deadline = Deadline.after(MEMBERS_TIME);

    private int uncounted;

    GroupLags(Call call) {
        this.call = call;
        this.timeLag = call.parameters().get(TIME_LAG);
        this.topic = call.parameters().find(TOPIC);
    }

    GroupSummary describe(GroupAdmin.Listed listed) {
        GroupDescription group = read(listed);
        return GroupSummary.of(listed, group, Offsets.visibleRanges(call.bestEffort(), group.partitionIds()), timeLag);
    }

    private GroupDescription read(GroupAdmin.Listed listed) {
        return GroupDescription.read(call.session(), listed).withSurvey(call.session(), listed.id());
    }

    /** Takes the lag of all groups from one survey. */
    PartialPage<GroupSummary> list() {
        String type = call.parameters().find(TYPE);
        Map<String, GroupAdmin.Listed> groups = new TreeMap<>();
        Set<Integer> unreachable = GroupAdmin.listAll(call.bestEffort(), groups).keySet();
        groups.keySet().removeIf(call.parameters().filter().negate());
        groups.values().removeIf(group -> type != null && !group.type().equals(type));
        TopicConsumers survey = TopicConsumers.ofAll(call.session());
        Map<String, Collection<DescribedConsumer>> consumers = survey.byGroup();
        List<GroupSummary> all = groups.values().stream()
                .flatMap(listed -> summary(listed, consumers.getOrDefault(listed.id(), List.of()), survey.complete()))
                .toList();
        Page<GroupSummary> page = GROUP_ORDERS.isBy(call.parameters(), "members")
                ? GROUP_ORDERS.page(
                        call.parameters(),
                        all,
                        some -> some.stream().map(this::withMembers).toList())
                : GROUP_ORDERS.page(call.parameters(), all, some -> some).map(this::withMembers);
        long unknown = all.stream().filter(group -> group.lag() == null).count();
        return page.withWarning(survey.warning())
                .withWarning(unknown == 0 ? null : "Groups whose lag is unknown: " + unknown + ".")
                .withWarning(
                        uncounted == 0 ? null : "Groups whose members were not counted in time: " + uncounted + ".")
                .withUnreachable(List.copyOf(unreachable));
    }

    /** Returns nothing for a group that does not read the selected topic. */
    private Stream<GroupSummary> summary(
            GroupAdmin.Listed listed, Collection<DescribedConsumer> consumers, boolean complete) {
        if (consumers.isEmpty() && !complete) {
            return Stream.of(GroupSummary.of(listed));
        }
        List<DescribedConsumer> counted = consumers.stream()
                .filter(each -> topic == null || each.topic().equals(topic))
                .toList();
        return topic != null && counted.isEmpty()
                ? Stream.empty()
                : Stream.of(GroupSummary.of(listed, consumers, counted, timeLag));
    }

    private GroupSummary withMembers(GroupSummary group) {
        if (group.state().equals("Empty")) {
            return group.withMembers(0);
        }
        if (deadline.hasPassed()) {
            uncounted++;
            return group;
        }
        return group.withMembers(call.detail(session ->
                new GroupAdmin(session, group.id()).members(group.type()).size()));
    }

    Page<GroupOffset> offsets(GroupAdmin.Listed listed) {
        GroupDescription group = read(listed);
        return OFFSET_ORDERS.page(call.parameters(), group.partitionIds(), some -> offsets(group, Set.copyOf(some)));
    }

    private List<GroupOffset> offsets(GroupDescription group, Set<TopicPartition> shown) {
        return group.partitions(Offsets.visibleRanges(call.bestEffort(), shown)).stream()
                .filter(each -> shown.contains(each.id()))
                .map(each -> GroupOffset.of(each, timeLag))
                .toList();
    }

    Page<Blocker> blockers(GroupAdmin.Listed listed) {
        return call.parameters()
                .page(Blocker.list(call.bestEffort(), read(listed).surveyed()));
    }
}
