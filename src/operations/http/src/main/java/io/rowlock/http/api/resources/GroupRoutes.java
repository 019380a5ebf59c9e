package io.rowlock.http.api.resources;

import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.OffsetReset;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.Blocker;
import io.rowlock.admin.result.GroupMember;
import io.rowlock.admin.result.GroupOffset;
import io.rowlock.admin.result.GroupSummary;
import io.rowlock.admin.result.OffsetChange;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Problems;
import io.rowlock.http.api.request.Routes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /groups}, without settings. */
public final class GroupRoutes {

    @Schema(name = "OffsetReset", value = "Needs one of to, shiftBy and offsets.")
    record ResetRequest(
            @Input @Nullable Position to,

            @Schema("Moves the offsets forwards, or back if negative.") @Input @Nullable
            Integer shiftBy,

            @Schema("Exact offsets, such as those of a preview. Each is limited to its partition's start and end.")
            @Input(notEmpty = true)
            List<NewOffset> offsets,

            @Schema(
                    "Default is all topics in which the group has an offset. A shift then omits the partitions without one.")
            @Input
            @Nullable
            String topic,

            @Schema("Only these partitions of the topic.") @Input(notEmpty = true)
            List<Integer> partitions,

            @Schema("Returns the preview, and changes nothing. It also works while the group has members.") @Input
            boolean dryRun) {}

    record NewOffset(
            @Input(required = true, notEmpty = true) String topic,
            @Input(required = true, min = 0) Integer partition,
            @Input(required = true, min = 0) Long offset) {}

    record OffsetChanges(boolean applied, List<OffsetChange> items) {}

    private GroupRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Groups");
        api.get("/groups", "listGroups", "List the groups")
                .parameters(Parameters.FILTERED)
                .parameters(GroupLags.TYPE, GroupLags.TOPIC, GroupLags.TIME_LAG)
                .parameters(GroupLags.GROUP_ORDERS.parameters())
                .returnsPartialPage(GroupSummary.class, "by id", call -> new GroupLags(call).list());
        api.get("/groups/{group}", "getGroup", "Describe a group")
                .parameters(GroupLags.TIME_LAG)
                .returns(
                        GroupSummary.class,
                        "The group.",
                        call -> new GroupLags(call).describe(group(call).require()));
        api.delete("/groups/{group}", "deleteGroup", "Delete a group without members, and its offsets")
                .returnsNothing("The group is deleted.", call -> group(call).delete());
        api.get("/groups/{group}/members", "listMembers", "List a group's members")
                .parameters(Parameters.PAGED)
                .returnsPage(GroupMember.class, "by id", GroupRoutes::members);
        api.get("/groups/{group}/offsets", "listGroupOffsets", "List a group's offsets and lag")
                .parameters(Parameters.PAGED)
                .parameters(GroupLags.TIME_LAG)
                .parameters(GroupLags.OFFSET_ORDERS.parameters())
                .returnsPage(
                        GroupOffset.class,
                        "by topic and partition",
                        call -> new GroupLags(call).offsets(group(call).require()));
        api.delete("/groups/{group}/offsets/{topic}", "deleteGroupOffsets", "Delete a group's offsets of one topic")
                .description("Needs Delete on the group, and Read on the topic. No member may subscribe to the topic.")
                .returnsNothing("The offsets are deleted.", GroupRoutes::deleteOffsets);
        api.get(
                        "/groups/{group}/blockers",
                        "listGroupBlockers",
                        "List the failing records and open transactions that a group waits for")
                .parameters(Parameters.PAGED)
                .returnsPage(
                        Blocker.class,
                        "by topic and partition",
                        call -> new GroupLags(call).blockers(group(call).require()));
        api.post(
                        "/groups/{group}/reset-offsets",
                        "resetOffsets",
                        "Set the offsets of a group without members, or preview them")
                .accepts(ResetRequest.class)
                .returns(200, OffsetChanges.class, "The old and new offsets.", GroupRoutes::reset);
    }

    private static GroupAdmin group(Call call) {
        return new GroupAdmin(call.session(), call.name("group"));
    }

    private static Page<GroupMember> members(Call call) {
        GroupAdmin group = group(call);
        return call.parameters()
                .page(group.members(group.require().type()).stream()
                        .sorted(Comparator.comparing(member -> member.id()))
                        .toList())
                .map(GroupMember::of);
    }

    private static void deleteOffsets(Call call) {
        GroupAdmin group = group(call);
        String type = group.require().type();
        String topic = call.name("topic");
        group.deleteOffsets(type, topic, group.offsetsIn(type, topic).keySet());
    }

    private static OffsetChanges reset(Call call, ResetRequest body) {
        if (Stream.of(body.to() != null, body.shiftBy() != null, !body.offsets().isEmpty())
                        .filter(isGiven -> isGiven)
                        .count()
                != 1) {
            throw Problems.invalid("Give one of the fields to, shiftBy and offsets.");
        }
        OffsetReset reset = body.offsets().isEmpty()
                ? new OffsetReset(call.session(), call.name("group"), request(body))
                : new OffsetReset(call.session(), call.name("group"), exactOffsets(body));
        if (!body.dryRun()) {
            reset.requireNoMembers();
            reset.apply();
        }
        return new OffsetChanges(!body.dryRun(), OffsetChange.list(reset));
    }

    private static OffsetReset.Request request(ResetRequest body) {
        List<Integer> partitions = body.partitions().isEmpty() ? null : body.partitions();
        if (partitions != null && body.topic() == null) {
            throw Problems.invalid("The field partitions needs the field topic.");
        }
        return new OffsetReset.Request(
                body.to(), Objects.requireNonNullElse(body.shiftBy(), 0), body.topic(), partitions);
    }

    private static Map<TopicPartition, Long> exactOffsets(ResetRequest body) {
        if (body.topic() != null || !body.partitions().isEmpty()) {
            throw Problems.invalid("The field offsets names its partitions: remove the fields topic and partitions.");
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (NewOffset each : body.offsets()) {
            TopicPartition partition = new TopicPartition(each.topic(), each.partition());
            if (offsets.put(partition, each.offset()) != null) {
                throw Problems.invalid("The field offsets has " + partition + " twice.");
            }
        }
        return offsets;
    }
}
