package io.rowlock.admin;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.GroupListing;
import io.rowlock.client.admin.GroupMember;
import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.OffsetFetchRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests about one group. Each attempt looks up the coordinator, because it may have moved. */
public final class GroupAdmin {

    public static final String CLASSIC = GroupListing.CLASSIC;
    public static final String CONSUMER = GroupListing.CONSUMER;
    public static final String SHARE = GroupListing.SHARE;
    public static final String STREAMS = GroupListing.STREAMS;

    /** @param type one of the constants of {@link GroupAdmin} */
    public record Listed(String id, String type, String state, int coordinator) {}

    /**
     * A group's position in a partition.
     *
     * @param lag null unless the coordinator computes it, as for share groups
     */
    public record Progress(long offset, @Nullable Long lag) {}

    private final AdminSession session;
    private final String id;

    public GroupAdmin(AdminSession session, String id) {
        this.session = session;
        this.id = id;
    }

    /** Adds the groups of all nodes that are up, and returns the failures as {@link AdminSession#gather} does. */
    public static Map<Integer, CommandException> listAll(AdminSession session, Map<String, Listed> byId) {
        return session.gather(
                session.cluster().live(),
                node -> AdminRequest.listGroups().message(),
                ApiMessage.class,
                (node, response) -> listed(node, response).forEach(group -> byId.put(group.id(), group)));
    }

    private static Stream<Listed> listed(int node, ApiMessage response) {
        return AdminErrors.reader(AdminRequest.listGroups(), "list the groups on node " + node).apply(response).stream()
                .map(group -> new Listed(group.id(), group.type(), group.state(), node));
    }

    /**
     * {@code rowlock.consume} stores offsets without the coordinator. A coordinator of release 1.0.0, or one with a slow database, lists
     * such a group only after its offsets were fetched. So this fetches those of an unlisted group.
     */
    Optional<Listed> find() {
        return findListed().or(() -> hasCommittedOffsets() ? findListed() : Optional.empty());
    }

    private boolean hasCommittedOffsets() {
        try {
            return !offsets(CLASSIC).isEmpty();
        } catch (CommandException e) {
            if (e.error() == ErrorCode.INVALID_GROUP_ID) {
                return false;
            }
            throw e;
        }
    }

    private Optional<Listed> findListed() {
        return session.retrying(() -> {
            int node = coordinator();
            return listed(node, session.send(node, AdminRequest.listGroups().message(), ApiMessage.class))
                    .filter(group -> group.id().equals(id))
                    .findFirst();
        });
    }

    public Listed require() {
        return find().orElseThrow(() ->
                AdminErrors.failure(ErrorCode.GROUP_ID_NOT_FOUND, "The group " + id + " does not exist."));
    }

    public List<GroupMember> members(String type) {
        return call(AdminRequest.groupMembers(id, type), "describe the group " + id);
    }

    public void requireNoMembers(String type) {
        int members = members(type).size();
        if (members > 0) {
            throw AdminErrors.failure(
                    ErrorCode.NON_EMPTY_GROUP,
                    "The group " + id + " has " + members + (members == 1 ? " member" : " members")
                            + ": stop its consumers first.");
        }
    }

    /** Returns the committed offsets, or a share group's start offsets. */
    public Map<TopicPartition, Progress> offsets(String type) {
        String action = "get the offsets of the group " + id;
        Map<TopicPartition, Progress> offsets = new HashMap<>();
        if (type.equals(SHARE)) {
            call(AdminRequest.shareOffsets(id), action)
                    .forEach((partition, each) -> offsets.put(
                            partition, new Progress(each.startOffset(), each.lag() < 0 ? null : each.lag())));
        } else {
            call(AdminRequest.committedOffsets(id), action)
                    .forEach((partition, each) -> offsets.put(partition, new Progress(each.offset(), null)));
        }
        return offsets;
    }

    public void setOffsets(String type, Map<TopicPartition, Long> offsets) {
        call(
                type.equals(SHARE)
                        ? AdminRequest.alterShareOffsets(id, offsets)
                        : AdminRequest.alterCommittedOffsets(id, commits(offsets)),
                "set the offsets of the group " + id);
    }

    /** Returns the committed offsets with their metadata, once no transaction has pending ones. */
    Map<TopicPartition, OffsetAndMetadata> stableOffsets() {
        AdminRequest<Map<TopicPartition, OffsetAndMetadata>> request = AdminRequest.committedOffsets(id);
        ((OffsetFetchRequest) request.message()).setRequireStable(true);
        return call(request, "get the offsets of the group " + id);
    }

    /** Commits offsets in the name of a member. */
    void commit(String memberId, int epoch, Map<TopicPartition, OffsetAndMetadata> offsets) {
        call(AdminRequest.alterCommittedOffsets(id, memberId, epoch, offsets), "set the offsets of the group " + id);
    }

    private static Map<TopicPartition, OffsetAndMetadata> commits(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> OffsetAndMetadata.of(each.getValue())));
    }

    /** Returns the offsets in one topic, in order. Fails if the group has none. */
    public SortedMap<Integer, Long> offsetsIn(String type, String topic) {
        SortedMap<Integer, Long> found = new TreeMap<>();
        offsets(type).forEach((partition, progress) -> {
            if (partition.topic().equals(topic)) {
                found.put(partition.partition(), progress.offset());
            }
        });
        if (found.isEmpty()) {
            throw AdminErrors.failure(
                    ErrorCode.RESOURCE_NOT_FOUND, "The group " + id + " has no offsets in the topic " + topic + ".");
        }
        return found;
    }

    /** Fails while a member subscribes to the topic, or a share group has any member. */
    public void deleteOffsets(String type, String topic, Set<Integer> partitions) {
        call(
                type.equals(SHARE)
                        ? AdminRequest.deleteShareOffsets(id, topic)
                        : AdminRequest.deleteCommittedOffsets(id, topic, partitions),
                "delete the offsets of the group " + id + " in " + topic);
    }

    public void delete() {
        Runnable delete = () -> call(AdminRequest.deleteGroup(id), "delete the group " + id);
        try {
            delete.run();
        } catch (CommandException e) {
            // The coordinator may not know the group yet: see find.
            if (e.error() != ErrorCode.GROUP_ID_NOT_FOUND || !hasCommittedOffsets()) {
                throw e;
            }
            delete.run();
        }
    }

    <R extends ApiMessage, T> T call(ApiMessage request, Class<R> type, Function<R, T> reader) {
        return session.retrying(() -> reader.apply(session.send(coordinator(), request, type)));
    }

    private <T> T call(AdminRequest<T> request, String action) {
        return call(request.message(), ApiMessage.class, AdminErrors.reader(request, action));
    }

    private int coordinator() {
        FindCoordinatorResponse.Coordinator found = session.sendToAny(
                        new FindCoordinatorRequest().setCoordinatorKeys(List.of(id)), FindCoordinatorResponse.class)
                .coordinators()
                .get(0);
        AdminErrors.check(found.errorCode(), found.errorMessage(), "find the coordinator of the group " + id);
        return found.nodeId();
    }
}
