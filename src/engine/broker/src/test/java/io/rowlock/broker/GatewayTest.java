package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.batch;
import static io.rowlock.broker.BrokerClient.bytes;
import static io.rowlock.broker.BrokerClient.fetchAt;
import static io.rowlock.broker.BrokerClient.inTopic;
import static io.rowlock.broker.BrokerClient.only;
import static io.rowlock.broker.BrokerClient.toFetch;
import static io.rowlock.broker.BrokerClient.toProduce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.CallerLogins;
import io.rowlock.broker.gateway.LoginFailedException;
import io.rowlock.broker.gateway.NodeUnavailableException;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import io.rowlock.protocol.message.AlterClientQuotasResponse;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.VoteRequest;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests through node 1's gateway, to itself and to the other nodes of a secured cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GatewayTest {
    private static final Caller ADMIN = caller("admin");
    private static final int MIB = 1 << 20;

    private ClusterInProcess cluster;
    private RequestGateway gateway;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(
                data,
                3,
                Durability.ASYNC,
                Map.of("super.users", "User:admin", "connection.failed.authentication.delay.ms", "600000"));
        cluster.enforceAcls();
        gateway = cluster.node(1).gateway();
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
    }

    /** The address is only data: nothing connects to it. */
    private static Caller caller(String user) {
        return new Caller(Principal.user(user), new InetSocketAddress("127.0.0.77", 4711));
    }

    private CompletableFuture<ApiMessage> send(int node, Caller caller, ApiMessage request, int version) {
        return gateway.send(node, caller, request, (short) version).toCompletableFuture();
    }

    private ProduceResponse produce(int node, Caller caller, TopicInfo topic, int valueBytes) {
        return (ProduceResponse) Wait.result(send(node, caller, toProduce(topic.id(), 0, -1, batch(valueBytes)), 13));
    }

    private static ErrorCode error(ProduceResponse response) {
        return ErrorCode.forCode(
                response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    private CompletableFuture<FetchResponse> fetch(int node, TopicInfo topic, int maxWaitMs) {
        FetchRequest request = toFetch(inTopic(topic.id(), fetchAt(0, 0).setPartitionMaxBytes(100 * MIB)))
                .setSessionEpoch(0)
                .setMinBytes(1)
                .setMaxWaitMs(maxWaitMs);
        return send(node, ADMIN, request, BrokerClient.FETCH_VERSION).thenApply(FetchResponse.class::cast);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void recordsAreProducedAndFetchedWithinTheSizeLimit(int leader) {
        TopicInfo topic = cluster.create(1, List.of(leader), Map.of());
        for (int i = 0; i < 5; i++) {
            assertThat(error(produce(leader, ADMIN, topic, 1_000_000))).isEqualTo(ErrorCode.NONE);
        }

        FetchResponse response = Wait.result(fetch(leader, topic, 0));

        assertThat(response.sessionId()).isZero();
        assertThat(only(response).highWatermark()).isEqualTo(5);
        assertThat(bytes(only(response))).isBetween(4_000_000, RequestGateway.FETCH_BYTES_MAX);
        ByteBuf records = ((BufferRecords) Objects.requireNonNull(only(response).records())).buffer();
        assertThat(records.isDirect()).isFalse();
        assertThat(new RecordBatch(records, records.readerIndex()).hasValidCrc())
                .isTrue();
    }

    /** There are more fetches than connections to the leader. */
    @Test
    void waitingFetchesDelayNeitherOtherRequestsNorReplication() {
        TopicInfo topic = cluster.create(1, List.of(2, 1, 3), Map.of());
        List<CompletableFuture<FetchResponse>> fetches = IntStream.range(0, 70)
                .mapToObj(any -> fetch(2, topic, RequestGateway.FETCH_WAIT_MS_MAX))
                .toList();

        assertThat(error(produce(2, ADMIN, topic, 10))).isEqualTo(ErrorCode.NONE);

        assertThat(bytes(only(Wait.result(fetches.get(0))))).isPositive();
        assertThat(fetches).allMatch(fetch -> only(Wait.result(fetch)).errorCode() == 0);
    }

    @Test
    void metadataHasTheAddressesOfTheClientListener() {
        MetadataResponse response =
                (MetadataResponse) Wait.result(send(3, ADMIN, new MetadataRequest().setTopics(List.of()), 12));

        assertThat(response.brokers())
                .extracting(MetadataResponse.MetadataResponseBroker::port)
                .contains(cluster.node(1).port(), cluster.node(3).port());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aclsApplyToTheCallerAndDenialsAreAudited(int leader) {
        TopicInfo topic = cluster.create(1, List.of(leader), Map.of());
        Caller ada = caller("ada");
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY)) {
            assertThat(error(produce(leader, ada, topic, 10))).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            assertThat(gateway.isAllowed(ada, AclOperation.WRITE, ResourceType.TOPIC, topic.name()))
                    .isFalse();
            assertThat(gateway.authorize(ada, AclOperation.READ, ResourceType.TOPIC, topic.name()))
                    .isFalse();
            assertThat(audit.messages())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("\"User:ada\" client=127.0.0.77 api=Produce"),
                            line -> assertThat(line).contains("api=Gateway operation=READ"));
        }

        cluster.allow("ada", AclOperation.WRITE, ResourceType.TOPIC, topic.name());

        assertThat(error(produce(leader, ada, topic, 10))).isEqualTo(ErrorCode.NONE);
        assertThat(gateway.isAllowed(ada, AclOperation.WRITE, ResourceType.TOPIC, topic.name()))
                .isTrue();
    }

    @Test
    void aCallerOverItsQuotaReceivesTheResponseAndAThrottleTime() {
        TopicInfo topic = cluster.create(1, List.of(2), Map.of());
        cluster.allow("slow", AclOperation.WRITE, ResourceType.TOPIC, topic.name());
        var quota = new AlterClientQuotasRequest.EntryData()
                .setEntity(List.of(new AlterClientQuotasRequest.EntityData()
                        .setEntityType("user")
                        .setEntityName("slow")))
                .setOps(List.of(new AlterClientQuotasRequest.OpData()
                        .setKey("producer_byte_rate")
                        .setValue(10)));
        var altered = (AlterClientQuotasResponse)
                Wait.result(send(2, ADMIN, new AlterClientQuotasRequest().setEntries(List.of(quota)), 1));
        assertThat(altered.entries().get(0).errorCode()).isZero();

        ProduceResponse response = produce(2, caller("slow"), topic, 100_000);

        assertThat(error(response)).isEqualTo(ErrorCode.NONE);
        assertThat(response.throttleTimeMs()).isGreaterThan(1_000_000);
        assertThat(gateway.throttleTime(caller("slow"))).isGreaterThan(Duration.ofSeconds(1000));
        assertThat(gateway.throttleTime(ADMIN)).isZero();
        cluster.runDistantTimers(1);
        assertThat(gateway.throttleTime(caller("slow"))).isZero();
    }

    @Test
    void requestsThatCannotBeServedAreInvalid() {
        TopicInfo topic = cluster.create(1, List.of(2), Map.of());
        for (var response : List.of(
                send(2, ADMIN, toProduce(topic.id(), 0, 0, batch(1)), 13),
                send(2, ADMIN, new MetadataRequest(), 99),
                send(2, ADMIN, new VoteRequest(), 0))) {
            assertThatThrownBy(() -> Wait.result(response)).hasCauseInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aNodeIsUnavailableWhileItIsStopped() throws IOException {
        assertUnavailable(send(9, ADMIN, new MetadataRequest(), 12), "Node 9 is unavailable: it is not registered");
        TopicInfo topic = cluster.create(1, List.of(3), Map.of());
        var waiting = fetch(3, topic, RequestGateway.FETCH_WAIT_MS_MAX);

        cluster.stop(3);

        assertUnavailable(waiting, "Node 3 is unavailable");
        assertUnavailable(send(3, ADMIN, new MetadataRequest(), 12), "Node 3 is unavailable");
        cluster.start(3);
        cluster.awaitServed();
        assertThat(Wait.result(send(3, ADMIN, new MetadataRequest(), 12))).isInstanceOf(MetadataResponse.class);
    }

    @Test
    @LongTier
    void theRunningRequestsOfANodeAreBounded() {
        TopicInfo topic = cluster.create(1, List.of(1), Map.of());
        CompletableFuture<?>[] fetches = IntStream.range(0, GatewayService.RUNNING_MAX + 100)
                .mapToObj(any -> fetch(1, topic, RequestGateway.FETCH_WAIT_MS_MAX))
                .toArray(CompletableFuture<?>[]::new);

        assertUnavailable(CompletableFuture.anyOf(fetches), "Node 1 is unavailable: it already runs");

        Wait.until("all have ended", () -> Arrays.stream(fetches).allMatch(CompletableFuture::isDone));
        assertThat(error(produce(1, ADMIN, topic, 10))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    @LongTier
    void loginsAreSharedBoundedAndDelayedIfTheyFail() {
        cluster.setPassword("eve", "right");
        BrokerInProcess node = cluster.node(2);
        CallerLogins logins = node.gateway().logins();
        Principal eve = Wait.result(logins.withPassword("eve", "right", null)).principal();

        node.logins().hold();
        List<CompletableFuture<CallerLogins.Accepted>> wrong = IntStream.range(0, 2 * CallerLogins.CHECKS_MAX)
                .mapToObj(
                        i -> logins.withPassword("eve", "wrong-" + i / 2, null).toCompletableFuture())
                .toList();
        assertThat(logins.withPassword("eve", "right", null).thenApply(CallerLogins.Accepted::principal))
                .isCompletedWithValue(eve);
        assertThatThrownBy(() -> Wait.result(logins.withPassword("eve", "one too many", null)))
                .hasCauseInstanceOf(RejectedExecutionException.class);
        try (LoggedWarnings audit = new LoggedWarnings(AuditLog.CATEGORY)) {
            node.logins().letGo();
            Wait.until("a login has failed", () -> !audit.messages().isEmpty());
        }

        assertThat(wrong).noneMatch(CompletableFuture::isDone);
        Wait.until("the delay has passed", () -> {
            node.timers().bringForward();
            return wrong.stream().allMatch(CompletableFuture::isDone);
        });
        assertThatThrownBy(wrong.get(0)::join).hasCauseInstanceOf(LoginFailedException.class);
    }

    private static void assertUnavailable(CompletableFuture<?> response, String message) {
        assertThatThrownBy(() -> Wait.result(response))
                .cause()
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageStartingWith(message);
    }
}
