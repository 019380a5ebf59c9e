package io.rowlock.node.api.resources;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.admin.Group;
import io.rowlock.node.admin.GroupDescription;
import io.rowlock.node.admin.GroupMembers;
import io.rowlock.node.admin.OffsetReset;
import io.rowlock.node.admin.Offsets;
import io.rowlock.node.admin.Topics;
import io.rowlock.node.api.request.Call;
import io.rowlock.node.api.request.Deadline;
import io.rowlock.node.api.request.Fields;
import io.rowlock.node.api.request.Json;
import io.rowlock.node.api.request.Page;
import io.rowlock.node.api.request.Problems;
import io.rowlock.node.api.request.Reply;
import io.rowlock.node.api.request.Routes;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code /groups}, without settings. */
public final class GroupRoutes {

    /** A list has no members and lag for the groups that it reaches later than this. */
    private static final Duration DETAILS_TIME = Duration.ofSeconds(3);

    private GroupRoutes() {}

    public static void register(Routes routes) {
        routes.get("/groups", Routes.plus(Routes.FILTERED, "type"), GroupRoutes::list);
        routes.get("/groups/{group}", List.of(), call -> {
            Group.Listed listed = group(call).require();
            GroupDescription group = GroupDescription.read(call.session(), listed);
            return summary(listed, group, Offsets.ends(call.bestEffort(), group.partitionIds()));
        });
        routes.change(HttpMethod.DELETE, "/groups/{group}", call -> group(call).delete());
        routes.get("/groups/{group}/members", Routes.PAGED, GroupRoutes::members);
        routes.get("/groups/{group}/offsets", Routes.PAGED, GroupRoutes::offsets);
        routes.post("/groups/{group}/reset-offsets", GroupRoutes::reset);
    }

    private static Group group(Call call) {
        return new Group(call.session(), call.name("group"));
    }

    private static JsonObject list(Call call) {
        String type = call.parameters().choice("type", Group.CLASSIC, Group.CONSUMER, Group.SHARE, Group.STREAMS);
        Map<String, Group.Listed> groups = new TreeMap<>();
        Set<Integer> unreachable = Group.listAll(call.bestEffort(), groups).keySet();
        groups.keySet().removeIf(call.parameters().filter().negate());
        groups.values().removeIf(group -> type != null && !group.type().equals(type));
        Page<Group.Listed> page = call.parameters().page(groups.values());

        Deadline deadline = Deadline.after(DETAILS_TIME);
        Map<Group.Listed, GroupDescription> details = new HashMap<>();
        Set<TopicPartition> partitions = new HashSet<>();
        for (Group.Listed listed : page.items()) {
            GroupDescription group =
                    deadline.hasPassed() ? null : call.detail(session -> GroupDescription.read(session, listed));
            if (group != null) {
                details.put(listed, group);
                partitions.addAll(group.offsets().keySet());
            }
        }
        Map<TopicPartition, Long> ends = Offsets.ends(call.bestEffort(), partitions);
        return page.toJson(listed -> summary(listed, details.get(listed), ends))
                .put("unreachableNodes", List.copyOf(unreachable));
    }

    private static JsonObject summary(
            Group.Listed listed, @Nullable GroupDescription group, Map<TopicPartition, Long> ends) {
        JsonObject json = new JsonObject()
                .put("id", listed.id())
                .put("type", listed.type())
                .put("state", listed.state())
                .put("coordinator", listed.coordinator());
        if (group == null) {
            return json.putNull("members").putNull("topics").putNull("lag").putNull("partitionsBeyondEnd");
        }
        return json.put("members", group.members().size())
                .put(
                        "topics",
                        group.partitionIds().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .toList())
                .put("lag", ends.keySet().containsAll(group.offsets().keySet()) ? group.totalLag(ends) : null)
                .put("partitionsBeyondEnd", group.beyondEnd(ends).size());
    }

    private static JsonObject members(Call call) {
        Group group = group(call);
        return call.parameters()
                .page(group.members(group.require().type()).stream()
                        .sorted(Comparator.comparing(GroupMembers.Member::id))
                        .toList())
                .toJson(member -> new JsonObject()
                        .put("id", member.id())
                        .put("instanceId", member.instanceId())
                        .put("clientId", member.clientId())
                        .put("host", member.host())
                        .put("assignment", Topics.byTopic(member.partitions(), Json::partitions)));
    }

    private static JsonObject offsets(Call call) {
        GroupDescription group =
                GroupDescription.read(call.session(), group(call).require());
        Set<TopicPartition> shown =
                Set.copyOf(call.parameters().page(group.partitionIds()).items());
        return call.parameters()
                .page(group.partitions(Offsets.ends(call.bestEffort(), shown)))
                .toJson(partition -> Json.partition(partition.id())
                        .put("offset", Json.int64(partition.offset()))
                        .put("endOffset", Json.int64(partition.endOffset()))
                        .put("lag", partition.lag())
                        .put("beyondEnd", partition.beyondEnd())
                        .put("members", partition.members()));
    }

    private static Reply reset(Call call) {
        Fields body = call.body("to", "shiftBy", "topic", "partitions", "dryRun");
        if (body.has("to") == body.has("shiftBy")) {
            throw Problems.invalid("Give either the field to or the field shiftBy.");
        }
        if (body.has("partitions") && !body.has("topic")) {
            throw body.invalid("partitions", "needs the field topic");
        }
        boolean applies = !body.flag("dryRun");
        OffsetReset reset = new OffsetReset(
                call.session(),
                call.name("group"),
                new OffsetReset.Request(
                        body.position("to"),
                        body.integer("shiftBy", Integer.MIN_VALUE, Integer.MAX_VALUE, 0),
                        body.text("topic"),
                        body.integers("partitions")));
        if (applies) {
            reset.requireNoMembers();
            reset.apply();
        }
        List<JsonObject> changes = reset.changes().stream()
                .map(change -> Json.partition(change.partition())
                        .put("oldOffset", Json.int64(change.oldOffset()))
                        .put("newOffset", Json.int64(change.newOffset())))
                .toList();
        return Reply.ok(new JsonObject().put("applied", applies).put("items", changes));
    }
}
