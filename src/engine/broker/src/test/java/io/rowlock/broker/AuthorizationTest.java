package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.fetchAt;
import static io.rowlock.broker.BrokerClient.inTopic;
import static io.rowlock.broker.SecuredBroker.allow;
import static io.rowlock.protocol.acl.AclOperation.CREATE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.READ;
import static io.rowlock.protocol.acl.AclOperation.WRITE;
import static io.rowlock.protocol.acl.ResourceType.CLUSTER;
import static io.rowlock.protocol.acl.ResourceType.CLUSTER_NAME;
import static io.rowlock.protocol.acl.ResourceType.GROUP;
import static io.rowlock.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.rowlock.protocol.message.DescribeClusterRequest;
import io.rowlock.protocol.message.DescribeClusterResponse;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.DescribeTopicPartitionsRequest;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with some rights is served as far as they reach, and learns nothing beyond them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthorizationTest {

    private static final short DENIED = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();
    private static final short NONE = 0;
    private static final String MINE = "mine";
    private static final String SECRET = "secret.topic";

    private final Logger auditLogger = Logger.getLogger(AuditLog.CATEGORY);
    private final List<String> audit = new CopyOnWriteArrayList<>();
    private final Handler auditHandler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            audit.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private SecuredBroker secured;
    private BrokerClient client;
    private UUID mine;
    private UUID secret;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        auditLogger.addHandler(auditHandler);
        secured = new SecuredBroker(data);
        client = new BrokerClient(secured.broker);
        mine = client.create(MINE, 1, Map.of());
        secret = client.create(SECRET, 1, Map.of());
        for (String group : List.of("my-group", "secret-group")) {
            client.ask(ApiKey.OFFSET_COMMIT, 9, new GuardedRequests(MINE, mine, group).commit(9, 0));
            client.ask(ApiKey.OFFSET_COMMIT, 9, new GuardedRequests(SECRET, secret, group).commit(9, 0));
        }
    }

    @AfterAll
    void stop() throws IOException {
        auditLogger.removeHandler(auditHandler);
        client.close();
        secured.close();
    }

    @Test
    void thePermittedPartOfAProduceIsAppendedAndTheDenialIsAudited() throws IOException {
        secured.enforce(allow(WRITE, TOPIC, MINE));
        ProduceRequest request = BrokerClient.toProduce(secret, 0, -1, BrokerClient.batch(1));
        request.setTopicData(List.of(
                request.topicData().get(0),
                BrokerClient.toProduce(mine, 0, -1, BrokerClient.batch(1))
                        .topicData()
                        .get(0)));
        ProduceResponse response = (ProduceResponse) client.ask(ApiKey.PRODUCE, 13, request);
        assertThat(response.responses())
                .extracting(
                        TopicProduceResponse::topicId,
                        topic -> topic.partitionResponses().get(0).errorCode())
                .containsExactlyInAnyOrder(tuple(mine, NONE), tuple(secret, DENIED));
        assertThat(audit)
                .contains("event=denied principal=\"User:ANONYMOUS\" client=127.0.0.1 api=Produce operation=WRITE"
                        + " resource=\"Topic:secret.topic\"");
    }

    @Test
    void aProduceNeedsItsTransactionalIdOnlyForATransactionalBatch() throws IOException {
        secured.enforce(allow(WRITE, TOPIC, MINE));
        ProduceRequest plain = BrokerClient.toProduce(mine, 0, -1, BrokerClient.batch(1));
        ProduceRequest transactional = BrokerClient.toProduce(
                mine, 0, -1, BrokerClient.batch(1).producer(1, (short) 0, 0).transactional());

        assertThat(errorOf(plain.setTransactionalId("t"))).isEqualTo(NONE);
        assertThat(errorOf(transactional.setTransactionalId("t")))
                .isEqualTo(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
    }

    @Test
    void theZeroTopicIdIsUnknownAlsoWithoutRights() throws IOException {
        secured.enforce();

        assertThat(errorOf(BrokerClient.toProduce(new UUID(0, 0), 0, -1, BrokerClient.batch(1))))
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }

    private short errorOf(ProduceRequest request) throws IOException {
        ProduceResponse response = (ProduceResponse) client.ask(ApiKey.PRODUCE, 13, request);
        return response.responses().get(0).partitionResponses().get(0).errorCode();
    }

    @Test
    void aDeniedProduceWithoutAcksClosesTheConnection() throws IOException {
        secured.enforce();
        try (BrokerClient producer = new BrokerClient(secured.broker)) {
            producer.send(ApiKey.PRODUCE, 13, BrokerClient.toProduce(secret, 0, 0, BrokerClient.batch(1)));
            assertThat(producer.raw.isClosedByPeer()).isTrue();
        }
    }

    @Test
    void writeOnOneTopicIsEnoughForAProducerIdButNotForATransactionalId() throws IOException {
        secured.enforce(allow(WRITE, TOPIC, MINE));
        InitProducerIdRequest request = new InitProducerIdRequest().setTransactionalId(null);
        assertThat(((InitProducerIdResponse) client.ask(ApiKey.INIT_PRODUCER_ID, 4, request)).errorCode())
                .isZero();
        assertThat(((InitProducerIdResponse) client.ask(ApiKey.INIT_PRODUCER_ID, 4, request.setTransactionalId("t")))
                        .errorCode())
                .isEqualTo(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
    }

    @Test
    void aRevocationFailsAnIdlePartitionOfAFetchSessionAndAGrantResumesIt() throws IOException {
        secured.open();
        UUID revoked = client.create("revoked", 1, Map.of());
        secured.enforce(allow(READ, TOPIC, "*"));
        int session = client.fetch(
                        BrokerClient.toFetch(inTopic(revoked, fetchAt(0, 0))).setSessionEpoch(0))
                .sessionId();
        FetchRequest incremental = new FetchRequest().setSessionId(session);
        assertThat(client.fetch(incremental.setSessionEpoch(1)).responses()).isEmpty();

        secured.enforce(allow(WRITE, TOPIC, "*"));
        assertThat(BrokerClient.only(client.fetch(incremental.setSessionEpoch(2)))
                        .errorCode())
                .isEqualTo(DENIED);
        client.append(revoked, 0, 10);
        FetchResponse.PartitionData denied = BrokerClient.only(client.fetch(incremental.setSessionEpoch(3)));
        assertThat(denied.errorCode()).isEqualTo(DENIED);
        assertThat(denied.highWatermark()).isEqualTo(-1);
        assertThat(BrokerClient.bytes(denied)).isZero();

        secured.enforce(allow(READ, TOPIC, "*"));
        assertThat(BrokerClient.bytes(BrokerClient.only(client.fetch(incremental.setSessionEpoch(4)))))
                .isPositive();
    }

    @Test
    void aWaitingFetchReceivesNoRecordThatFollowsARevocation() throws IOException {
        secured.open();
        UUID topic = client.create("awaited", 1, Map.of());
        secured.enforce(allow(READ, TOPIC, "*"));
        try (BrokerClient consumer = new BrokerClient(secured.broker)) {
            int id = consumer.send(
                    ApiKey.FETCH,
                    17,
                    BrokerClient.toFetch(inTopic(topic, fetchAt(0, 0)))
                            .setMinBytes(1)
                            .setMaxWaitMs(100_000));
            secured.enforce(allow(WRITE, TOPIC, "*"));
            client.append(topic, 0, 10);
            assertThat(BrokerClient.only((FetchResponse) consumer.raw.receive(ApiKey.FETCH, 17, id))
                            .errorCode())
                    .isEqualTo(DENIED);
        }
    }

    @Test
    void aClientCannotFetchAsAReplica() throws IOException {
        FetchRequest request = new GuardedRequests(MINE, mine, "").fetch(12).setReplicaId(2);
        secured.enforce(allow(READ, TOPIC, MINE));
        assertThat(BrokerClient.only((FetchResponse) client.ask(ApiKey.FETCH, 12, request))
                        .errorCode())
                .isEqualTo(DENIED);
        secured.enforce(allow(READ, TOPIC, MINE), allow(AclOperation.ALL, CLUSTER, CLUSTER_NAME));
        assertThat(((FetchResponse) client.ask(ApiKey.FETCH, 12, request)).errorCode())
                .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
    }

    @Test
    void listingsOmitWhatTheClientMayNotDescribe() throws IOException {
        secured.enforce(allow(READ, TOPIC, MINE), allow(READ, GROUP, "my-group"));
        List<ApiMessage> listings = List.of(
                client.ask(ApiKey.METADATA, 12, new MetadataRequest().setTopics(null)),
                client.ask(
                        ApiKey.DESCRIBE_TOPIC_PARTITIONS,
                        0,
                        new DescribeTopicPartitionsRequest().setResponsePartitionLimit(1)),
                client.ask(
                        ApiKey.OFFSET_FETCH,
                        7,
                        new OffsetFetchRequest().setGroupId("my-group").setTopics(null)),
                client.ask(ApiKey.OFFSET_FETCH, 9, allOffsets()));
        assertThat(listings)
                .allSatisfy(
                        listing -> assertThat(listing.toString()).contains(MINE).doesNotContain(SECRET));
        assertThat(((OffsetFetchResponse) client.ask(ApiKey.OFFSET_FETCH, 10, allOffsets()))
                        .groups()
                        .get(0)
                        .topics())
                .extracting(OffsetFetchResponseTopics::topicId)
                .containsExactly(mine);
        assertThat(groups()).containsExactly("my-group");
        secured.enforce(allow(DESCRIBE, CLUSTER, CLUSTER_NAME));
        assertThat(groups()).containsExactlyInAnyOrder("my-group", "secret-group");
    }

    private static OffsetFetchRequest allOffsets() {
        return new OffsetFetchRequest()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup().setGroupId("my-group").setTopics(null)));
    }

    private List<String> groups() throws IOException {
        return ((ListGroupsResponse) client.ask(ApiKey.LIST_GROUPS, 4, new ListGroupsRequest()))
                .groups().stream().map(ListedGroup::groupId).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "METADATA",
                "DESCRIBE_TOPIC_PARTITIONS",
                "DELETE_TOPICS",
                "DESCRIBE_CONFIGS",
                "FETCH",
                "LIST_OFFSETS"
            })
    void aDenialIsTheSameWhetherOrNotTheTopicExists(ApiKey api) throws IOException {
        secured.enforce();
        int version = api.lowestVersion();
        ApiMessage existing = client.ask(
                api,
                version,
                new GuardedRequests(SECRET, secret, "").of(api, version).request());
        ApiMessage missing = client.ask(
                api,
                version,
                new GuardedRequests("missing", secret, "").of(api, version).request());
        assertThat(existing.toString().replace(SECRET, "missing")).isEqualTo(missing.toString());
    }

    @Test
    void neitherATopicIdNorACollisionRevealsAName() throws IOException {
        secured.enforce(allow(CREATE, TOPIC, "secret_topic"));
        MetadataResponseTopic byId =
                metadata(new MetadataRequestTopic().setName(null).setTopicId(secret));
        assertThat(byId.errorCode()).isEqualTo(DENIED);
        assertThat(byId.name()).isNull();
        assertThat(client.ask(
                                ApiKey.DELETE_TOPICS,
                                6,
                                new GuardedRequests(SECRET, secret, "")
                                        .of(ApiKey.DELETE_TOPICS, 6)
                                        .request())
                        .toString())
                .doesNotContain(SECRET);
        assertThat(create("secret_topic").errorMessage()).contains("collides").doesNotContain(SECRET);
    }

    @Test
    void aCreatedTopicsConfigsNeedDescribeConfigs() throws IOException {
        secured.enforce(allow(CREATE, CLUSTER, CLUSTER_NAME));
        CreatableTopicResult created = create("created");
        assertThat(created.errorCode()).isZero();
        assertThat(created.topicConfigErrorCode()).isEqualTo(DENIED);
        assertThat(created.configs()).isEmpty();
        assertThat(audit).anyMatch(line -> line.endsWith("api=CreateTopics change=\"create topic created\""));
    }

    private CreatableTopicResult create(String name) throws IOException {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1);
        return ((CreateTopicsResponse)
                        client.ask(ApiKey.CREATE_TOPICS, 7, new CreateTopicsRequest().setTopics(List.of(topic))))
                .topics()
                .get(0);
    }

    @Test
    void autoCreationNeedsCreate() throws IOException {
        MetadataRequestTopic topic = new MetadataRequestTopic().setName("auto");
        secured.enforce(allow(WRITE, TOPIC, "auto"));
        assertThat(metadata(topic).errorCode()).isEqualTo(DENIED);
        secured.enforce(allow(WRITE, TOPIC, "auto"), allow(CREATE, TOPIC, "auto"));
        assertThat(metadata(topic).errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        Wait.until(
                "the topic is created", () -> audit.stream().anyMatch(line -> line.endsWith("\"create topic auto\"")));
    }

    @Test
    void authorizedOperationsFollowTheAcls() throws IOException {
        secured.enforce(
                allow(WRITE, TOPIC, MINE), allow(READ, GROUP, "my-group"), allow(CREATE, CLUSTER, CLUSTER_NAME));
        assertThat(metadata(new MetadataRequestTopic().setName(MINE)).topicAuthorizedOperations())
                .isEqualTo(1 << WRITE.code() | 1 << DESCRIBE.code());
        DescribeGroupsRequest groups =
                new DescribeGroupsRequest().setGroups(List.of("my-group")).setIncludeAuthorizedOperations(true);
        assertThat(((DescribeGroupsResponse) client.ask(ApiKey.DESCRIBE_GROUPS, 5, groups))
                        .groups()
                        .get(0)
                        .authorizedOperations())
                .isEqualTo(1 << READ.code() | 1 << DESCRIBE.code());
        assertThat(clusterOperations()).isZero();
        secured.enforce(allow(DESCRIBE, CLUSTER, CLUSTER_NAME));
        assertThat(clusterOperations()).isEqualTo(1 << DESCRIBE.code());
    }

    private int clusterOperations() throws IOException {
        DescribeClusterRequest request = new DescribeClusterRequest().setIncludeClusterAuthorizedOperations(true);
        return ((DescribeClusterResponse) client.ask(ApiKey.DESCRIBE_CLUSTER, 1, request))
                .clusterAuthorizedOperations();
    }

    private MetadataResponseTopic metadata(MetadataRequestTopic topic) throws IOException {
        MetadataRequest request =
                new MetadataRequest().setTopics(List.of(topic)).setIncludeTopicAuthorizedOperations(true);
        return ((MetadataResponse) client.ask(ApiKey.METADATA, 12, request))
                .topics()
                .get(0);
    }

    @Test
    void administrativeChangesAreAuditedOnAnOpenClusterToo() throws IOException {
        secured.open();
        GuardedRequests requests =
                new GuardedRequests("audited", client.create("audited", 1, Map.of()), "audited-group");
        audit.clear();
        for (ApiKey api : List.of(
                ApiKey.ALTER_CONFIGS,
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                ApiKey.CREATE_PARTITIONS,
                ApiKey.CREATE_PARTITIONS,
                ApiKey.DELETE_RECORDS,
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                ApiKey.OFFSET_COMMIT,
                ApiKey.OFFSET_DELETE,
                ApiKey.OFFSET_COMMIT,
                ApiKey.DELETE_GROUPS,
                ApiKey.DELETE_TOPICS,
                ApiKey.CREATE_ACLS)) {
            client.ask(
                    api,
                    api.lowestVersion(),
                    requests.of(api, api.lowestVersion()).request());
        }
        assertThat(audit)
                .map(line -> line.replaceAll(".* change=\"(.*)\"", "$1"))
                .containsExactly(
                        "replace configs of topic audited: retention.ms=-1",
                        "alter configs of topic audited: set retention.ms=-1",
                        "extend topic audited to 2 partitions",
                        "delete records of audited-0 before offset 0",
                        "reassign audited-0 to [1]",
                        "delete offsets of audited [0] in group audited-group",
                        "delete group audited-group",
                        "delete topic audited",
                        "create ACL ALLOW ALL on LITERAL Topic:* for User:* from *");
    }
}
