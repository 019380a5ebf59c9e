package io.rowlock.node.cli.group;

import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.network.BrokerAddress;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.session.Topics;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.ShareGroupDescribeRequest;
import io.rowlock.protocol.message.ShareGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requests about one group. Each attempt looks up the coordinator, because it may have moved. */
final class Group {

    private static final String SHARE = "share";

    /**
     * A group's position in a partition.
     *
     * @param lag null unless the coordinator computes it, as for share groups
     */
    record Progress(long offset, @Nullable Long lag) {}

    private final Session session;
    private final String id;

    Group(Session session, String id) {
        this.session = session;
        this.id = id;
    }

    /** Lists the groups that a node coordinates. */
    static List<ListGroupsResponse.ListedGroup> listOn(Session session, BrokerAddress node) {
        ListGroupsResponse response = session.send(node, new ListGroupsRequest(), ListGroupsResponse.class);
        Errors.check(response.errorCode(), null, "list the groups on " + node);
        return response.groups();
    }

    /** Returns classic, consumer, share or streams. */
    static String type(ListGroupsResponse.ListedGroup group) {
        return group.groupType().isEmpty() ? "classic" : group.groupType().toLowerCase(Locale.ROOT);
    }

    Optional<ListGroupsResponse.ListedGroup> find() {
        return session.retrying(() -> listOn(session, coordinator()).stream()
                .filter(group -> group.groupId().equals(id))
                .findFirst());
    }

    ListGroupsResponse.ListedGroup require() {
        return find().orElseThrow(
                        () -> CommandException.failed("The group " + id + " does not exist: see rowlock group list."));
    }

    List<GroupMembers.Member> members(String type) {
        List<String> ids = List.of(id);
        return switch (type) {
            case "consumer" ->
                call(
                        new ConsumerGroupDescribeRequest().setGroupIds(ids),
                        ConsumerGroupDescribeResponse.class,
                        GroupMembers::of);
            case SHARE ->
                call(
                        new ShareGroupDescribeRequest().setGroupIds(ids),
                        ShareGroupDescribeResponse.class,
                        GroupMembers::of);
            case "streams" ->
                call(
                        new StreamsGroupDescribeRequest().setGroupIds(ids),
                        StreamsGroupDescribeResponse.class,
                        GroupMembers::of);
            default -> call(new DescribeGroupsRequest().setGroups(ids), DescribeGroupsResponse.class, GroupMembers::of);
        };
    }

    /** Returns the committed offsets, or a share group's start offsets. */
    Map<TopicPartition, Progress> offsets(String type) {
        String action = "get the offsets of the group " + id;
        if (type.equals(SHARE)) {
            return call(
                    new DescribeShareGroupOffsetsRequest()
                            .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                                    .setGroupId(id)
                                    .setTopics(null))),
                    DescribeShareGroupOffsetsResponse.class,
                    response -> startOffsets(response.groups().get(0), action));
        }
        return call(
                new OffsetFetchRequest()
                        .setGroups(List.of(
                                new OffsetFetchRequestGroup().setGroupId(id).setTopics(null))),
                OffsetFetchResponse.class,
                response -> committedOffsets(response.groups().get(0), action));
    }

    private static Map<TopicPartition, Progress> committedOffsets(OffsetFetchResponseGroup group, String action) {
        Errors.check(group.errorCode(), null, action);
        Map<TopicPartition, Progress> offsets = new HashMap<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(each -> {
                    Errors.check(each.errorCode(), null, action);
                    if (each.committedOffset() >= 0) {
                        offsets.put(
                                new TopicPartition(topic.name(), each.partitionIndex()),
                                new Progress(each.committedOffset(), null));
                    }
                }));
        return offsets;
    }

    static Map<TopicPartition, Progress> startOffsets(DescribeShareGroupOffsetsResponseGroup group, String action) {
        Errors.check(group.errorCode(), group.errorMessage(), action);
        Map<TopicPartition, Progress> offsets = new HashMap<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(each -> {
                    Errors.check(each.errorCode(), each.errorMessage(), action);
                    if (each.startOffset() >= 0) {
                        offsets.put(
                                new TopicPartition(topic.topicName(), each.partitionIndex()),
                                new Progress(each.startOffset(), each.lag() < 0 ? null : each.lag()));
                    }
                }));
        return offsets;
    }

    void setOffsets(String type, Map<TopicPartition, Long> offsets) {
        String action = "set the offsets of the group " + id;
        BiFunction<String, Integer, Long> offset =
                (topic, index) -> Objects.requireNonNull(offsets.get(new TopicPartition(topic, index)));
        if (type.equals(SHARE)) {
            AlterShareGroupOffsetsRequest request = new AlterShareGroupOffsetsRequest()
                    .setGroupId(id)
                    .setTopics(Topics.byTopic(
                            offsets.keySet(),
                            (topic, indexes) -> new AlterShareGroupOffsetsRequestTopic()
                                    .setTopicName(topic)
                                    .setPartitions(indexes.stream()
                                            .map(index -> new AlterShareGroupOffsetsRequestPartition()
                                                    .setPartitionIndex(index)
                                                    .setStartOffset(offset.apply(topic, index)))
                                            .toList())));
            execute(request, AlterShareGroupOffsetsResponse.class, response -> {
                Errors.check(response.errorCode(), response.errorMessage(), action);
                response.responses()
                        .forEach(topic -> topic.partitions()
                                .forEach(each -> Errors.check(each.errorCode(), each.errorMessage(), action)));
            });
            return;
        }
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(id)
                .setTopics(Topics.byTopic(
                        offsets.keySet(),
                        (topic, indexes) -> new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(indexes.stream()
                                        .map(index -> new OffsetCommitRequestPartition()
                                                .setPartitionIndex(index)
                                                .setCommittedOffset(offset.apply(topic, index)))
                                        .toList())));
        execute(
                request,
                OffsetCommitResponse.class,
                response -> response.topics()
                        .forEach(topic ->
                                topic.partitions().forEach(each -> Errors.check(each.errorCode(), null, action))));
    }

    void delete() {
        execute(
                new DeleteGroupsRequest().setGroupsNames(List.of(id)),
                DeleteGroupsResponse.class,
                response -> response.results()
                        .forEach(result ->
                                Errors.check(result.errorCode(), result.errorMessage(), "delete the group " + id)));
    }

    private <R extends ApiMessage, T> T call(ApiMessage request, Class<R> type, Function<R, T> reader) {
        return session.retrying(() -> reader.apply(session.send(coordinator(), request, type)));
    }

    private <R extends ApiMessage> void execute(ApiMessage request, Class<R> type, Consumer<R> check) {
        call(request, type, Session.checking(check));
    }

    private BrokerAddress coordinator() {
        FindCoordinatorResponse.Coordinator found = session.sendToAny(
                        new FindCoordinatorRequest().setCoordinatorKeys(List.of(id)), FindCoordinatorResponse.class)
                .coordinators()
                .get(0);
        Errors.check(found.errorCode(), found.errorMessage(), "find the coordinator of the group " + id);
        return new BrokerAddress(found.host(), found.port());
    }
}
