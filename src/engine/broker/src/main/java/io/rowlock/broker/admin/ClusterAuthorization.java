package io.rowlock.broker.admin;

import static io.rowlock.broker.api.AuthorizationRule.cluster;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.protocol.acl.AclOperation.ALTER;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.rowlock.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import io.rowlock.protocol.message.DescribeLogDirsRequest;
import io.rowlock.protocol.message.DescribeLogDirsResponse;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.ElectLeadersResponse;
import io.rowlock.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UnregisterBrokerResponse;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import io.rowlock.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import java.util.Objects;

/** Authorizes the APIs that administer nodes and replicas. Each needs one operation on the cluster. */
public final class ClusterAuthorization {

    private static final int ELECTION_ERROR_VERSION = 1;

    private ClusterAuthorization() {}

    public static AuthorizationRule<UpdateFeaturesRequest, UpdateFeaturesResponse> updateFeatures() {
        return cluster(
                ALTER,
                (request, error) -> new UpdateFeaturesResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<UnregisterBrokerRequest, UnregisterBrokerResponse> unregisterBroker() {
        return cluster(
                ALTER,
                (request, error) -> new UnregisterBrokerResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<DescribeLogDirsRequest, DescribeLogDirsResponse> describeLogDirs() {
        return cluster(DESCRIBE, (request, error) -> new DescribeLogDirsResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> alterReplicaLogDirs() {
        return cluster(
                ALTER,
                (request, error) -> new AlterReplicaLogDirsResponse()
                        .setResults(request.dirs().stream()
                                .flatMap(dir -> dir.topics().stream())
                                .map(topic -> new AlterReplicaLogDirTopicResult()
                                        .setTopicName(topic.name())
                                        .setPartitions(map(
                                                topic.partitions(),
                                                index -> new AlterReplicaLogDirPartitionResult()
                                                        .setPartitionIndex(index)
                                                        .setErrorCode(error.code()))))
                                .toList()));
    }

    public static AuthorizationRule<ElectLeadersRequest, ElectLeadersResponse> electLeaders() {
        return (context, request, reply, handler) -> {
            AuthorizationRule<ElectLeadersRequest, ElectLeadersResponse> rule =
                    cluster(ALTER, (denied, error) -> failed(context.apiVersion(), denied, error));
            rule.apply(context, request, reply, handler);
        };
    }

    private static ElectLeadersResponse failed(int version, ElectLeadersRequest request, ErrorCode error) {
        List<ElectLeadersRequest.TopicPartitions> topics =
                Objects.requireNonNullElse(request.topicPartitions(), List.of());
        return new ElectLeadersResponse()
                .setErrorCode((version >= ELECTION_ERROR_VERSION ? error : ErrorCode.NONE).code())
                .setReplicaElectionResults(map(
                        topics,
                        topic -> new ReplicaElectionResult()
                                .setTopic(topic.topic())
                                .setPartitionResult(map(
                                        topic.partitions(),
                                        index -> new ElectLeadersResponse.PartitionResult()
                                                .setPartitionId(index)
                                                .setErrorCode(error.code())
                                                .setErrorMessage(error.defaultMessage())))));
    }

    public static AuthorizationRule<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>
            alterReassignments() {
        return cluster(
                ALTER,
                (request, error) -> new AlterPartitionReassignmentsResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage())
                        .setResponses(map(
                                request.topics(),
                                topic -> new ReassignableTopicResponse()
                                        .setName(topic.name())
                                        .setPartitions(map(
                                                topic.partitions(),
                                                partition -> new ReassignablePartitionResponse()
                                                        .setPartitionIndex(partition.partitionIndex())
                                                        .setErrorCode(error.code())
                                                        .setErrorMessage(error.defaultMessage()))))));
    }

    public static AuthorizationRule<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse>
            listReassignments() {
        return cluster(
                DESCRIBE,
                (request, error) -> new ListPartitionReassignmentsResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage())
                        .setTopics(map(
                                Objects.requireNonNullElse(request.topics(), List.of()),
                                ClusterAuthorization::withoutReplicas)));
    }

    private static OngoingTopicReassignment withoutReplicas(ListPartitionReassignmentsTopics topic) {
        return new OngoingTopicReassignment()
                .setName(topic.name())
                .setPartitions(map(
                        topic.partitionIndexes(),
                        index -> new OngoingPartitionReassignment().setPartitionIndex(index)));
    }
}
