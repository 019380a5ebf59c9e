package io.rowlock.http.api.resources;

import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.OffsetReset;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.GroupMember;
import io.rowlock.admin.result.GroupOffset;
import io.rowlock.admin.result.GroupSummary;
import io.rowlock.admin.result.OffsetChange;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Problems;
import io.rowlock.http.api.request.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code /groups}, without settings. */
public final class GroupRoutes {

    @Schema(name = "OffsetReset", value = "Needs either to or shiftBy.")
    record ResetRequest(
            @Input @Nullable Position to,

            @Schema("Moves the offsets forwards, or back if negative.") @Input @Nullable
            Integer shiftBy,

            @Schema("Default is every partition in which the group has an offset.") @Input @Nullable
            String topic,

            @Schema("Only these partitions of the topic.") @Input(notEmpty = true)
            List<Integer> partitions,

            @Schema("Returns the preview, and changes nothing. It also works while the group has members.") @Input
            boolean dryRun) {}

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

    private static OffsetChanges reset(Call call, ResetRequest body) {
        if ((body.to() == null) == (body.shiftBy() == null)) {
            throw Problems.invalid("Give either the field to or the field shiftBy.");
        }
        List<Integer> partitions = body.partitions().isEmpty() ? null : body.partitions();
        if (partitions != null && body.topic() == null) {
            throw Problems.invalid("The field partitions needs the field topic.");
        }
        OffsetReset reset = new OffsetReset(
                call.session(),
                call.name("group"),
                new OffsetReset.Request(
                        body.to(), Objects.requireNonNullElse(body.shiftBy(), 0), body.topic(), partitions));
        if (!body.dryRun()) {
            reset.requireNoMembers();
            reset.apply();
        }
        return new OffsetChanges(!body.dryRun(), OffsetChange.list(reset));
    }
}
