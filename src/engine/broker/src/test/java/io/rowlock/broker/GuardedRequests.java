package io.rowlock.broker;

import static io.rowlock.protocol.acl.AclOperation.ALTER;
import static io.rowlock.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.rowlock.protocol.acl.AclOperation.CREATE;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.rowlock.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.AclOperation.WRITE;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.group.streams.StreamsRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AcknowledgeLossesRequest;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import io.rowlock.protocol.message.AlterConfigsRequest;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.rowlock.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.CreateAclsRequest;
import io.rowlock.protocol.message.CreateAclsRequest.AclCreation;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.DeleteAclsRequest;
import io.rowlock.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DescribeAclsRequest;
import io.rowlock.protocol.message.DescribeBalancerRequest;
import io.rowlock.protocol.message.DescribeClientQuotasRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeDatabasesRequest;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLogDirsRequest;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProducersRequest;
import io.rowlock.protocol.message.DescribeScramSaltsRequest;
import io.rowlock.protocol.message.DescribeTopicPartitionsRequest;
import io.rowlock.protocol.message.DescribeUserScramCredentialsRequest;
import io.rowlock.protocol.message.DropDamagedRequest;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.HeartbeatRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.rowlock.protocol.message.LeaveGroupRequest;
import io.rowlock.protocol.message.ListConfigResourcesRequest;
import io.rowlock.protocol.message.ListDeletedTopicsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.rowlock.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RotateClusterSecretRequest;
import io.rowlock.protocol.message.ScrubRequest;
import io.rowlock.protocol.message.ShareAcknowledgeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import java.util.List;
import java.util.UUID;

/** One request of each API, on one topic and one group, with the rights that Kafka requires for it. */
record GuardedRequests(String topic, UUID topicId, String group) {

    /** @param rights in the order in which the broker checks them */
    record Guarded(ApiMessage request, List<Acl> rights) {}

    private static final byte TOPIC_CONFIGS = 2;
    private static final byte ANY = 1;
    private static final int TIMEOUT_MS = 30_000;
    private static final UUID NO_ID = new UUID(0, 0);

    /** @throws AssertionError for an API whose authorization nothing tests yet */
    Guarded of(ApiKey api, int version) {
        return switch (api) {
            case PRODUCE -> needs(produce(version), onTopic(WRITE));
            case FETCH -> needs(fetch(version), onTopic(READ));
            case SHARE_FETCH -> needs(ShareMember.opening(group, "member", topicId), onGroup(READ), onTopic(READ));
            // A topic's right is checked only in a session, which EveryApiAuthorizationTest opens in a separate test.
            case SHARE_ACKNOWLEDGE ->
                needs(new ShareAcknowledgeRequest().setGroupId(group).setMemberId("member"), onGroup(READ));
            case LIST_OFFSETS ->
                needs(
                        new ListOffsetsRequest()
                                .setReplicaId(-1)
                                .setTopics(List.of(new ListOffsetsTopic()
                                        .setName(topic)
                                        .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1))))),
                        onTopic(DESCRIBE));
            case DELETE_RECORDS ->
                needs(
                        new DeleteRecordsRequest()
                                .setTimeoutMs(TIMEOUT_MS)
                                .setTopics(List.of(new DeleteRecordsTopic()
                                        .setName(topic)
                                        .setPartitions(List.of(new DeleteRecordsPartition().setOffset(-1))))),
                        onTopic(DELETE));
            case OFFSET_FOR_LEADER_EPOCH ->
                needs(
                        new OffsetForLeaderEpochRequest()
                                .setTopics(List.of(new OffsetForLeaderTopic()
                                        .setTopic(topic)
                                        .setPartitions(List.of(new OffsetForLeaderPartition())))),
                        onTopic(DESCRIBE));
            case DESCRIBE_PRODUCERS ->
                needs(
                        new DescribeProducersRequest()
                                .setTopics(List.of(new DescribeProducersRequest.TopicRequest()
                                        .setName(topic)
                                        .setPartitionIndexes(List.of(0)))),
                        onTopic(READ));
            case INIT_PRODUCER_ID ->
                needs(new InitProducerIdRequest().setTransactionalId(null), onCluster(IDEMPOTENT_WRITE));
            case ADD_PARTITIONS_TO_TXN ->
                version < 4
                        ? needs(transaction().addPartitions(version), onTransactionalId(WRITE), onTopic(WRITE))
                        : needs(transaction().addPartitions(version), onCluster(AclOperation.CLUSTER_ACTION));
            case ADD_OFFSETS_TO_TXN -> needs(transaction().addOffsets(), onTransactionalId(WRITE), onGroup(READ));
            case TXN_OFFSET_COMMIT ->
                needs(transaction().commitOffset(7), onTransactionalId(WRITE), onGroup(READ), onTopic(READ));
            case END_TXN -> needs(transaction().end(true), onTransactionalId(WRITE));
            case WRITE_TXN_MARKERS -> needs(transaction().marker(false), onCluster(ALTER));
            case DESCRIBE_TRANSACTIONS -> needs(transaction().describe(), onTransactionalId(DESCRIBE));
            case METADATA ->
                needs(
                        new MetadataRequest().setTopics(List.of(new MetadataRequestTopic().setName(topic))),
                        onTopic(DESCRIBE));
            case DESCRIBE_TOPIC_PARTITIONS ->
                needs(
                        new DescribeTopicPartitionsRequest()
                                .setTopics(List.of(new DescribeTopicPartitionsRequest.TopicRequest().setName(topic))),
                        onTopic(DESCRIBE));
            case CREATE_TOPICS ->
                needs(
                        new CreateTopicsRequest()
                                .setTopics(List.of(new CreatableTopic()
                                        .setName(topic + "-new")
                                        .setNumPartitions(1)
                                        .setReplicationFactor((short) 1))),
                        SecuredBroker.allow(CREATE, ResourceType.TOPIC, topic + "-new"));
            case CREATE_PARTITIONS ->
                needs(
                        new CreatePartitionsRequest()
                                .setTimeoutMs(TIMEOUT_MS)
                                .setTopics(List.of(new CreatePartitionsTopic()
                                        .setName(topic)
                                        .setCount(2)
                                        .setAssignments(null))),
                        onTopic(ALTER));
            case DELETE_TOPICS -> needs(deleteTopics(version), onTopic(DELETE));
            case DESCRIBE_CONFIGS ->
                needs(
                        new DescribeConfigsRequest()
                                .setResources(List.of(new DescribeConfigsResource()
                                        .setResourceType(TOPIC_CONFIGS)
                                        .setResourceName(topic))),
                        onTopic(DESCRIBE_CONFIGS));
            case ALTER_CONFIGS ->
                needs(
                        new AlterConfigsRequest()
                                .setResources(List.of(new AlterConfigsRequest.AlterConfigsResource()
                                        .setResourceType(TOPIC_CONFIGS)
                                        .setResourceName(topic)
                                        .setConfigs(List.of(new AlterConfigsRequest.AlterableConfig()
                                                .setName("retention.ms")
                                                .setValue("-1"))))),
                        onTopic(ALTER_CONFIGS));
            case INCREMENTAL_ALTER_CONFIGS ->
                needs(
                        new IncrementalAlterConfigsRequest()
                                .setResources(List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource()
                                        .setResourceType(TOPIC_CONFIGS)
                                        .setResourceName(topic)
                                        .setConfigs(List.of(new IncrementalAlterConfigsRequest.AlterableConfig()
                                                .setName("retention.ms")
                                                .setValue("-1"))))),
                        onTopic(ALTER_CONFIGS));
            case FIND_COORDINATOR ->
                needs(
                        version < 4
                                ? new FindCoordinatorRequest().setKey(group)
                                : new FindCoordinatorRequest().setCoordinatorKeys(List.of(group)),
                        onGroup(DESCRIBE));
            case JOIN_GROUP ->
                needs(
                        new JoinGroupRequest()
                                .setGroupId(group)
                                .setSessionTimeoutMs(TIMEOUT_MS)
                                .setProtocolType("test")
                                .setProtocols(List.of(new JoinGroupRequestProtocol().setName("any"))),
                        onGroup(READ));
            case SYNC_GROUP -> needs(new SyncGroupRequest().setGroupId(group), onGroup(READ));
            case HEARTBEAT -> needs(new HeartbeatRequest().setGroupId(group), onGroup(READ));
            case LEAVE_GROUP -> needs(new LeaveGroupRequest().setGroupId(group), onGroup(READ));
            case DESCRIBE_GROUPS -> needs(new DescribeGroupsRequest().setGroups(List.of(group)), onGroup(DESCRIBE));
            case SHARE_GROUP_HEARTBEAT -> needs(shareGroup().join("m"), onGroup(READ), onTopic(DESCRIBE));
            case SHARE_GROUP_DESCRIBE -> needs(shareGroup().describe(), onGroup(DESCRIBE));
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                needs(shareGroup().describeOffsets(List.of(0)), onGroup(DESCRIBE), onTopic(DESCRIBE));
            case ALTER_SHARE_GROUP_OFFSETS -> needs(shareGroup().alterOffset(0, 1), onGroup(READ), onTopic(READ));
            case DELETE_SHARE_GROUP_OFFSETS -> needs(shareGroup().deleteOffsets(), onGroup(DELETE), onTopic(READ));
            case CONSUMER_GROUP_HEARTBEAT ->
                needs(
                        new ConsumerGroupHeartbeatRequest().setGroupId(group).setSubscribedTopicNames(List.of(topic)),
                        onGroup(READ),
                        onTopic(DESCRIBE));
            case CONSUMER_GROUP_DESCRIBE ->
                needs(new ConsumerGroupDescribeRequest().setGroupIds(List.of(group)), onGroup(DESCRIBE));
            case DELETE_GROUPS -> needs(new DeleteGroupsRequest().setGroupsNames(List.of(group)), onGroup(DELETE));
            case STREAMS_GROUP_HEARTBEAT ->
                needs(
                        StreamsRequests.join(group, "m", StreamsRequests.stateless(topic)),
                        onGroup(READ),
                        onTopic(DESCRIBE));
            case STREAMS_GROUP_DESCRIBE ->
                needs(new StreamsGroupDescribeRequest().setGroupIds(List.of(group)), onGroup(DESCRIBE));
            case OFFSET_COMMIT -> needs(commit(version, 7), onGroup(READ), onTopic(READ));
            case OFFSET_FETCH -> needs(fetchOffsets(version), onGroup(DESCRIBE), onTopic(DESCRIBE));
            case OFFSET_DELETE ->
                needs(
                        new OffsetDeleteRequest()
                                .setGroupId(group)
                                .setTopics(List.of(new OffsetDeleteRequestTopic()
                                        .setName(topic)
                                        .setPartitions(List.of(new OffsetDeleteRequestPartition())))),
                        onGroup(DELETE),
                        onTopic(READ));
            default -> onlyCluster(api);
        };
    }

    private Guarded onlyCluster(ApiKey api) {
        return switch (api) {
            case LIST_CONFIG_RESOURCES -> needs(new ListConfigResourcesRequest(), onCluster(DESCRIBE_CONFIGS));
            case DESCRIBE_LOG_DIRS -> needs(new DescribeLogDirsRequest().setTopics(null), onCluster(DESCRIBE));
            case ALTER_REPLICA_LOG_DIRS ->
                needs(
                        new AlterReplicaLogDirsRequest()
                                .setDirs(List.of(new AlterReplicaLogDir()
                                        .setPath("/elsewhere")
                                        .setTopics(List.of(new AlterReplicaLogDirTopic()
                                                .setName(topic)
                                                .setPartitions(List.of(0)))))),
                        onCluster(ALTER));
            case ELECT_LEADERS ->
                needs(
                        new ElectLeadersRequest()
                                .setTopicPartitions(List.of(new ElectLeadersRequest.TopicPartitions()
                                        .setTopic(topic)
                                        .setPartitions(List.of(0)))),
                        onCluster(ALTER));
            case ALTER_PARTITION_REASSIGNMENTS ->
                needs(
                        new AlterPartitionReassignmentsRequest()
                                .setTopics(List.of(new ReassignableTopic()
                                        .setName(topic)
                                        .setPartitions(List.of(new ReassignablePartition().setReplicas(List.of(1)))))),
                        onCluster(ALTER));
            case LIST_PARTITION_REASSIGNMENTS -> needs(new ListPartitionReassignmentsRequest(), onCluster(DESCRIBE));
            case UPDATE_FEATURES -> needs(new UpdateFeaturesRequest(), onCluster(ALTER));
            case UNREGISTER_BROKER -> needs(new UnregisterBrokerRequest().setBrokerId(5), onCluster(ALTER));
            case DESCRIBE_ACLS ->
                needs(
                        new DescribeAclsRequest()
                                .setResourceTypeFilter(ANY)
                                .setOperation(ANY)
                                .setPermissionType(ANY),
                        onCluster(DESCRIBE));
            case CREATE_ACLS ->
                needs(
                        new CreateAclsRequest()
                                .setCreations(List.of(new AclCreation()
                                        .setResourceType(ResourceType.TOPIC.code())
                                        .setResourceName("*")
                                        .setPrincipal("User:*")
                                        .setHost("*")
                                        .setOperation(AclOperation.ALL.code())
                                        .setPermissionType(Permission.ALLOW.code()))),
                        onCluster(ALTER));
            case DELETE_ACLS ->
                needs(
                        new DeleteAclsRequest()
                                .setFilters(List.of(new DeleteAclsFilter()
                                        .setResourceTypeFilter(ANY)
                                        .setResourceNameFilter(null)
                                        .setPrincipalFilter(null)
                                        .setHostFilter(null)
                                        .setOperation(ANY)
                                        .setPermissionType(ANY))),
                        onCluster(ALTER));
            case DESCRIBE_USER_SCRAM_CREDENTIALS ->
                needs(new DescribeUserScramCredentialsRequest(), onCluster(DESCRIBE));
            case ALTER_USER_SCRAM_CREDENTIALS ->
                needs(
                        new AlterUserScramCredentialsRequest()
                                .setDeletions(List.of(new ScramCredentialDeletion()
                                        .setName("alice")
                                        .setMechanism((byte) 1))),
                        onCluster(ALTER));
            case DESCRIBE_CLIENT_QUOTAS -> needs(new DescribeClientQuotasRequest(), onCluster(DESCRIBE_CONFIGS));
            case ALTER_CLIENT_QUOTAS ->
                needs(
                        new AlterClientQuotasRequest()
                                .setEntries(List.of(new AlterClientQuotasRequest.EntryData()
                                        .setEntity(List.of(new AlterClientQuotasRequest.EntityData()
                                                .setEntityType("user")
                                                .setEntityName("alice")))
                                        .setOps(List.of(new AlterClientQuotasRequest.OpData()
                                                .setKey("producer_byte_rate")
                                                .setValue(1_000))))),
                        onCluster(ALTER_CONFIGS));
            case ROTATE_CLUSTER_SECRET -> needs(new RotateClusterSecretRequest(), onCluster(ALTER));
            case ALTER_LINK ->
                needs(
                        new AlterLinkRequest()
                                .setOperation(LinkOperation.SEAL.code())
                                .setTopics(List.of(topic)),
                        onCluster(ALTER));
            case DESCRIBE_CONSUMERS -> needs(new DescribeConsumersRequest().setTopic(topic), onTopic(DESCRIBE));
            case REPORT_FAILURE ->
                needs(new ReportFailureRequest().setGroupId(group).setTopic(topic), onGroup(READ), onTopic(READ));
            case DESCRIBE_PROBLEMS -> needs(new DescribeProblemsRequest(), onCluster(DESCRIBE));
            case RESTORE_TOPIC -> needs(new RestoreTopicRequest(), onCluster(ALTER));
            case LIST_DELETED_TOPICS -> needs(new ListDeletedTopicsRequest(), onCluster(DESCRIBE));
            case PREVIEW_CONFIGS ->
                needs(
                        new PreviewConfigsRequest()
                                .setResourceType(TOPIC_CONFIGS)
                                .setResourceName(topic),
                        onTopic(ALTER_CONFIGS));
            case SCRUB -> needs(new ScrubRequest(), onCluster(ALTER));
            case DROP_DAMAGED -> needs(new DropDamagedRequest(), onCluster(ALTER));
            case ACKNOWLEDGE_LOSSES -> needs(new AcknowledgeLossesRequest(), onCluster(ALTER));
            case DESCRIBE_BALANCER -> needs(new DescribeBalancerRequest(), onCluster(DESCRIBE));
            case APPLY_DECLARATIONS ->
                needs(
                        new ApplyDeclarationsRequest().setOwner("shop").setTopics(List.of(topic)),
                        onCluster(ALTER),
                        onCluster(ALTER_CONFIGS));
            case DESCRIBE_SCRAM_SALTS ->
                needs(new DescribeScramSaltsRequest().setUsers(List.of("alice")), onCluster(ALTER));
            case ALTER_DATABASE -> needs(new AlterDatabaseRequest(), onCluster(ALTER));
            case DESCRIBE_DATABASES -> needs(new DescribeDatabasesRequest(), onCluster(DESCRIBE));
            case DESCRIBE_LINKS -> needs(new DescribeLinksRequest(), onCluster(DESCRIBE));
            default ->
                throw new AssertionError(
                        api + " is served. Add a request and the rights that it requires to GuardedRequests.");
        };
    }

    ProduceRequest produce(int version) {
        ProduceRequest request = BrokerClient.toProduce(version < 13 ? NO_ID : topicId, 0, -1, BrokerClient.batch(1));
        request.topicData().get(0).setName(version < 13 ? topic : "");
        return request;
    }

    FetchRequest fetch(int version) {
        return BrokerClient.toFetch(BrokerClient.inTopic(version < 13 ? NO_ID : topicId, BrokerClient.fetchAt(0, 0))
                .setTopic(version < 13 ? topic : ""));
    }

    private DeleteTopicsRequest deleteTopics(int version) {
        DeleteTopicsRequest request = new DeleteTopicsRequest().setTimeoutMs(TIMEOUT_MS);
        return version < 6
                ? request.setTopicNames(List.of(topic))
                : request.setTopics(List.of(new DeleteTopicState().setTopicId(topicId)));
    }

    OffsetCommitRequest commit(int version, long offset) {
        return new OffsetCommitRequest()
                .setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(version < 10 ? topic : "")
                        .setTopicId(version < 10 ? NO_ID : topicId)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    OffsetFetchRequest fetchOffsets(int version) {
        if (version < 8) {
            return new OffsetFetchRequest()
                    .setGroupId(group)
                    .setTopics(
                            List.of(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(0))));
        }
        return new OffsetFetchRequest()
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId(group)
                        .setTopics(List.of(new OffsetFetchRequestTopics()
                                .setName(version < 10 ? topic : "")
                                .setTopicId(version < 10 ? NO_ID : topicId)
                                .setPartitionIndexes(List.of(0))))));
    }

    private static Guarded needs(ApiMessage request, Acl... rights) {
        return new Guarded(request, List.of(rights));
    }

    private Acl onTopic(AclOperation operation) {
        return SecuredBroker.allow(operation, ResourceType.TOPIC, topic);
    }

    private Acl onGroup(AclOperation operation) {
        return SecuredBroker.allow(operation, ResourceType.GROUP, group);
    }

    private static Acl onCluster(AclOperation operation) {
        return SecuredBroker.allow(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    private ShareGroupRequests shareGroup() {
        return new ShareGroupRequests(group, topic);
    }

    private TransactionRequests transaction() {
        return new TransactionRequests(group, 1, (short) 0, topic, topicId);
    }

    private Acl onTransactionalId(AclOperation operation) {
        return SecuredBroker.allow(operation, ResourceType.TRANSACTIONAL_ID, group);
    }
}
