package io.rowlock.client.wire;

import io.rowlock.client.NewTopic;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.ErrorCheck;
import io.rowlock.client.admin.GroupListing;
import io.rowlock.client.admin.GroupMember;
import io.rowlock.client.internal.consumer.CommittedOffsetFetcher;
import io.rowlock.client.internal.consumer.OffsetCommitter;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.share.ShareOffsetFetcher;
import io.rowlock.client.share.ShareOffset;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.rowlock.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.rowlock.protocol.message.OffsetDeleteResponse;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * A Kafka request together with the code that reads its response. {@link io.rowlock.client.Admin} is built from these. A tool with its
 * own transport sends {@link #message} and passes the response to {@link #read}. Requests about one group go to the group's
 * coordinator, and the others to any broker.
 *
 * @param <T> the result
 */
public final class AdminRequest<T> {

    private final ApiMessage message;
    private final BiFunction<ApiMessage, ErrorCheck, T> reader;

    private AdminRequest(ApiMessage message, BiFunction<ApiMessage, ErrorCheck, T> reader) {
        this.message = message;
        this.reader = reader;
    }

    /** Returns the request to send, in a version up to {@link #highestVersion}. */
    public ApiMessage message() {
        return message;
    }

    /** Passes each error code of the response to {@code errors}, and returns the result. */
    public T read(ApiMessage response, ErrorCheck errors) {
        return reader.apply(response, errors);
    }

    /** Returns the highest version in which the client sends a request. Newer ones are unstable, or need topic ids. */
    public static short highestVersion(ApiMessage request) {
        return ClientApi.versionsOf(request).maxVersion();
    }

    /** @param timeoutMs how long the broker may take */
    public static AdminRequest<Void> createTopics(Collection<NewTopic> topics, int timeoutMs) {
        return change(
                new CreateTopicsRequest()
                        .setTimeoutMs(timeoutMs)
                        .setTopics(topics.stream().map(AdminRequest::creatable).toList()),
                CreateTopicsResponse.class,
                (response, errors) -> response.topics()
                        .forEach(each -> errors.check("topic " + each.name(), each.errorCode(), each.errorMessage())));
    }

    private static CreatableTopic creatable(NewTopic topic) {
        return new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor((short) topic.replicationFactor())
                .setConfigs(new TreeMap<>(topic.configs())
                        .entrySet().stream()
                                .map(config -> new CreatableTopicConfig()
                                        .setName(config.getKey())
                                        .setValue(config.getValue()))
                                .toList());
    }

    /** @param timeoutMs how long the broker may take */
    public static AdminRequest<Void> deleteTopics(Collection<String> topics, int timeoutMs) {
        return change(
                new DeleteTopicsRequest()
                        .setTimeoutMs(timeoutMs)
                        .setTopics(topics.stream()
                                .map(name -> new DeleteTopicState().setName(name))
                                .toList()),
                DeleteTopicsResponse.class,
                (response, errors) -> response.responses()
                        .forEach(each -> errors.check("topic " + each.name(), each.errorCode(), each.errorMessage())));
    }

    /** @param total the number of partitions afterwards */
    public static AdminRequest<Void> addPartitions(String topic, int total, boolean validateOnly, int timeoutMs) {
        return change(
                new CreatePartitionsRequest()
                        .setTimeoutMs(timeoutMs)
                        .setValidateOnly(validateOnly)
                        .setTopics(List.of(new CreatePartitionsTopic()
                                .setName(topic)
                                .setCount(total)
                                .setAssignments(null))),
                CreatePartitionsResponse.class,
                (response, errors) -> response.results()
                        .forEach(each -> errors.check("topic " + topic, each.errorCode(), each.errorMessage())));
    }

    /** @param type Kafka's code of the resource type, such as 2 for a topic */
    public static AdminRequest<List<DescribeConfigsResourceResult>> describeConfigs(byte type, String name) {
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(type)
                .setResourceName(name)
                .setConfigurationKeys(null);
        return query(
                new DescribeConfigsRequest().setIncludeDocumentation(true).setResources(List.of(resource)),
                DescribeConfigsResponse.class,
                (response, errors) -> {
                    DescribeConfigsResult result = response.results().get(0);
                    errors.check("settings of " + name, result.errorCode(), result.errorMessage());
                    return result.configs();
                });
    }

    /** @param type as for {@link #describeConfigs} */
    public static AdminRequest<Void> alterConfigs(byte type, String name, List<AlterableConfig> changes) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(type)
                .setResourceName(name)
                .setConfigs(changes);
        return change(
                new IncrementalAlterConfigsRequest().setResources(List.of(resource)),
                IncrementalAlterConfigsResponse.class,
                (response, errors) -> response.responses()
                        .forEach(each -> errors.check("settings of " + name, each.errorCode(), each.errorMessage())));
    }

    /** Lists the groups that the receiving broker coordinates. */
    public static AdminRequest<List<GroupListing>> listGroups() {
        return query(new ListGroupsRequest(), ListGroupsResponse.class, (response, errors) -> {
            errors.check("groups", response.errorCode(), null);
            return response.groups().stream()
                    .map(group -> new GroupListing(
                            group.groupId(),
                            group.groupType().isEmpty()
                                    ? GroupListing.CLASSIC
                                    : group.groupType().toLowerCase(Locale.ROOT),
                            group.groupState()))
                    .toList();
        });
    }

    /** @param type the group's {@link GroupListing#type} */
    public static AdminRequest<List<GroupMember>> groupMembers(String group, String type) {
        return new AdminRequest<>(MemberRequests.request(type, group), MemberRequests::members);
    }

    /** Deletes a group with its offsets. */
    public static AdminRequest<Void> deleteGroup(String group) {
        return change(
                new DeleteGroupsRequest().setGroupsNames(List.of(group)),
                DeleteGroupsResponse.class,
                (response, errors) -> response.results()
                        .forEach(each -> errors.check("group " + group, each.errorCode(), each.errorMessage())));
    }

    /** Deletes a group's committed offsets in partitions of one topic. */
    public static AdminRequest<Void> deleteCommittedOffsets(
            String group, String topic, Collection<Integer> partitions) {
        OffsetDeleteRequestTopic wanted = new OffsetDeleteRequestTopic()
                .setName(topic)
                .setPartitions(partitions.stream()
                        .map(index -> new OffsetDeleteRequestPartition().setPartitionIndex(index))
                        .toList());
        return change(
                new OffsetDeleteRequest().setGroupId(group).setTopics(List.of(wanted)),
                OffsetDeleteResponse.class,
                (response, errors) -> {
                    errors.check("group " + group, response.errorCode(), null);
                    response.topics().stream()
                            .flatMap(each -> each.partitions().stream())
                            .forEach(each -> errors.check("group " + group, each.errorCode(), null));
                });
    }

    /** Deletes the start offsets of a share group without members in one topic. */
    public static AdminRequest<Void> deleteShareOffsets(String group, String topic) {
        return change(
                new DeleteShareGroupOffsetsRequest()
                        .setGroupId(group)
                        .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic))),
                DeleteShareGroupOffsetsResponse.class,
                (response, errors) -> {
                    errors.check("group " + group, response.errorCode(), response.errorMessage());
                    response.responses()
                            .forEach(each -> errors.check("group " + group, each.errorCode(), each.errorMessage()));
                });
    }

    /** Reads all committed offsets of a group, without waiting for open transactions. */
    public static AdminRequest<Map<TopicPartition, OffsetAndMetadata>> committedOffsets(String group) {
        return query(
                new OffsetFetchRequest()
                        .setGroups(List.of(
                                new OffsetFetchRequestGroup().setGroupId(group).setTopics(null))),
                OffsetFetchResponse.class,
                CommittedOffsetFetcher::offsets);
    }

    /** Commits offsets for a group without members. */
    public static AdminRequest<Void> alterCommittedOffsets(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return commit(OffsetCommitter.request(group, offsets));
    }

    /** Commits offsets in the name of a member. */
    public static AdminRequest<Void> alterCommittedOffsets(
            String group, String memberId, int memberEpoch, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return commit(OffsetCommitter.request(group, offsets)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(memberEpoch));
    }

    private static AdminRequest<Void> commit(OffsetCommitRequest request) {
        return change(
                request,
                OffsetCommitResponse.class,
                (response, errors) -> response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .forEach(each -> errors.check("group " + request.groupId(), each.errorCode(), null)));
    }

    /** Reads a share group's progress in all partitions that it has started. */
    public static AdminRequest<Map<TopicPartition, ShareOffset>> shareOffsets(String group) {
        return query(
                new DescribeShareGroupOffsetsRequest()
                        .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(group)
                                .setTopics(null))),
                DescribeShareGroupOffsetsResponse.class,
                ShareOffsetFetcher::offsets);
    }

    /** Sets the start offsets of a share group without members. */
    public static AdminRequest<Void> alterShareOffsets(String group, Map<TopicPartition, Long> offsets) {
        Map<String, AlterShareGroupOffsetsRequestTopic> topics = new TreeMap<>();
        offsets.forEach((id, offset) -> topics.computeIfAbsent(
                        id.topic(),
                        name -> new AlterShareGroupOffsetsRequestTopic()
                                .setTopicName(name)
                                .setPartitions(new ArrayList<>()))
                .partitions()
                .add(new AlterShareGroupOffsetsRequestPartition()
                        .setPartitionIndex(id.partition())
                        .setStartOffset(offset)));
        return change(
                new AlterShareGroupOffsetsRequest().setGroupId(group).setTopics(List.copyOf(topics.values())),
                AlterShareGroupOffsetsResponse.class,
                (response, errors) -> {
                    errors.check("group " + group, response.errorCode(), response.errorMessage());
                    response.responses().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .forEach(each -> errors.check("group " + group, each.errorCode(), each.errorMessage()));
                });
    }

    private static <R extends ApiMessage, T> AdminRequest<T> query(
            ApiMessage request, Class<R> type, BiFunction<R, ErrorCheck, T> reader) {
        return new AdminRequest<>(request, (response, errors) -> reader.apply(type.cast(response), errors));
    }

    private static <R extends ApiMessage> AdminRequest<Void> change(
            ApiMessage request, Class<R> type, BiConsumer<R, ErrorCheck> reader) {
        return new AdminRequest<Void>(request, (response, errors) -> {
            reader.accept(type.cast(response), errors);
            return null;
        });
    }
}
