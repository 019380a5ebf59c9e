package io.rowlock.broker;

import static io.rowlock.broker.ShareMember.acquired;
import static io.rowlock.broker.ShareMember.only;
import static io.rowlock.broker.ShareMember.with;
import static io.rowlock.broker.share.records.Acknowledgement.Type.ACCEPT;
import static io.rowlock.broker.share.records.Acknowledgement.Type.GAP;
import static io.rowlock.broker.share.records.Acknowledgement.Type.REJECT;
import static io.rowlock.broker.share.records.Acknowledgement.Type.RELEASE;
import static io.rowlock.broker.share.records.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.share.deadletter.DeadLetterWriter;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ShareFetch and ShareAcknowledge over the wire, on 2 nodes. Each test has its own group and topic, which node 1 leads. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // The lifecycle methods set the fields.
@SafetyTier
class ShareFetchTest {
    static final Set<ApiKey> SERVED = Set.of(ApiKey.SHARE_FETCH, ApiKey.SHARE_ACKNOWLEDGE);

    private static final int SESSIONS_MAX = 20;

    private final List<ShareMember> members = new ArrayList<>();
    private ClusterInProcess cluster;
    private BrokerClient producer;
    private TopicInfo topic;
    private String group;
    private SharePartitionKey key;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(
                data,
                2,
                Durability.ASYNC,
                Map.of(
                        "group.share.min.record.lock.duration.ms",
                        "1000",
                        // The tests decide when and where a dead-letter topic exists.
                        "errors.deadletterqueue.auto.create.topics.enable",
                        "false",
                        "group.share.record.lock.duration.ms",
                        "600000",
                        "group.share.max.record.lock.duration.ms",
                        "600000",
                        "group.share.max.share.sessions",
                        Integer.toString(SESSIONS_MAX)));
        producer = new BrokerClient(cluster.node(1));
    }

    @BeforeEach
    void createSharePartition() {
        topic = cluster.create(1, List.of(1), Map.of());
        group = "group-" + topic.name();
        key = new SharePartitionKey(group, topic.id(), 0);
        resetTo(0);
    }

    @AfterEach
    void disconnect() throws IOException {
        for (ShareMember member : members) {
            member.close();
        }
        members.clear();
    }

    @AfterAll
    void stop() throws IOException {
        producer.close();
        cluster.close();
    }

    /** Repeats the write if the group's slot has just moved. */
    private void resetTo(long offset) {
        int slot = CoordinatorSlots.of(group);
        Wait.until("the start offset is set", () -> {
            long epoch = Wait.result(cluster.groups.slotHolders()).get(slot).epoch();
            return Wait.result(cluster.groups.shares().setStartOffsets(Map.of(slot, epoch), Map.of(key, offset)))
                    .isEmpty();
        });
    }

    private ShareState stored() {
        return Wait.result(cluster.groups.shares().read(Set.of(key))).get(0).state();
    }

    private void configure(Map<String, String> settings) {
        Wait.result(cluster.store.updateEntries(entries -> {
            GroupOverrides.replace(entries, Map.of(group, settings));
            return true;
        }));
        cluster.node(1).awaitServed(Wait.result(cluster.store.changesSince(0)).version());
    }

    private ShareMember member() throws IOException {
        return member(1, group);
    }

    private ShareMember member(int node, String groupId) throws IOException {
        members.add(new ShareMember(cluster.node(node), groupId, "member-" + members.size(), topic.id()));
        return members.get(members.size() - 1);
    }

    private void append(int records, long timestamp) throws IOException {
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.GZIP);
        for (int i = 0; i < records; i++) {
            batch.add(timestamp, new byte[] {'k'}, ("value-" + i).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(producer.produce(BrokerClient.toProduce(topic.id(), 0, -1, batch))
                        .errorCode())
                .isZero();
    }

    private void append(int records) throws IOException {
        append(records, System.currentTimeMillis());
    }

    private void enforceAcls(boolean enforced) {
        var declared = Wait.result(cluster.store.updateEntries(entries -> {
            AuthorizationMode.declare(entries, 99, enforced);
            return true;
        }));
        cluster.node(1).awaitServed(declared.version());
    }

    @Test
    void aWaitingFetchReceivesNoRecordThatFollowsARevocation() throws Exception {
        cluster.allow("ANONYMOUS", AclOperation.WRITE, ResourceType.TOPIC, topic.name());
        ShareMember member = member();
        append(1);
        assertThat(member.fetch()).isEqualTo("0-0x1");
        var waiting = member.startFetch(request -> request);
        try {
            enforceAcls(true);
            append(1);
            assertThat(waiting.call().responses())
                    .flatMap(each -> each.partitions())
                    .allMatch(partition -> partition.acquiredRecords().isEmpty());
        } finally {
            enforceAcls(false);
        }
        assertThat(member().fetch()).isEqualTo("1-1x1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void acknowledgementsAreStoredBeforeTheResponse(int version) throws IOException {
        append(4);
        append(2);
        ShareMember member = member();
        member.version = version;
        ShareFetchResponse first = member.send(member.nextFetch().setMaxRecords(1));
        assertThat(acquired(first)).isEqualTo("0-3x1");
        assertThat(first.acquisitionLockTimeoutMs()).isEqualTo(600_000);
        ByteBuf bytes = ((BufferRecords) Objects.requireNonNull(only(first).records())).buffer();
        assertThat(new RecordBatch(bytes).sizeInBytes()).isEqualTo(bytes.readableBytes());

        configure(Map.of("errors.deadletterqueue.topic.name", ""));
        assertThat(member.acknowledge(0, 3, ACCEPT, REJECT, GAP, RELEASE)).isEqualTo(ErrorCode.NONE);
        assertThat(stored().startOffset()).isEqualTo(3);
        assertThat(member.fetch()).isEqualTo("3-3x2 4-5x1");

        append(1);
        assertThat(acquired(member.send(with(member.nextFetch(), 3, 5, ACCEPT))))
                .isEqualTo("6-6x1");
        assertThat(stored().startOffset()).isEqualTo(6);
    }

    @Test
    void aLongPollWakesOnNewRecordsAndOnEachKindOfRelease() throws Exception {
        // Five deliveries follow. The closed session is no attempt.
        Map<String, String> limit = Map.of(
                "errors.deadletterqueue.topic.name",
                "",
                "share.delivery.count.limit",
                "4",
                "share.retry.backoff.ms",
                "0");
        configure(limit);
        ShareMember first = member();
        var poll = first.startFetch(
                request -> request.setShareAcquireMode((byte) 1).setMaxRecords(1));
        append(1);
        assertThat(acquired(poll.call())).isEqualTo("0-0x1");

        ShareMember second = member();
        poll = second.startFetch(request -> request);
        first.acknowledge(0, 0, RELEASE);
        assertThat(acquired(poll.call())).isEqualTo("0-0x2");

        poll = first.startFetch(request -> request);
        second.send(second.nextFetch().setShareSessionEpoch(-1));
        assertThat(acquired(poll.call())).isEqualTo("0-0x3");

        Map<String, String> shortLocks = new HashMap<>(limit);
        shortLocks.put("share.record.lock.duration.ms", "1000");
        configure(shortLocks);
        ShareMember third = member();
        poll = third.startFetch(request -> request);
        first.close();
        assertThat(acquired(poll.call())).isEqualTo("0-0x4");

        assertThat(member().fetch()).isEqualTo("0-0x5");
        Wait.until("the record is archived", () -> stored().startOffset() == 1);
    }

    @Test
    void aFetchWaitsForItsMinimumSizeUntilItsWaitHasPassed() throws Exception {
        append(1);
        ShareMember member = member();
        var poll = member.startFetch(request -> request.setMinBytes(2_000));
        producer.append(topic.id(), 0, 2_000);
        assertThat(acquired(poll.call())).isEqualTo("0-1x1");

        append(1);
        assertThat(acquired(member.send(member.nextFetch().setMinBytes(2_000).setMaxWaitMs(20))))
                .isEqualTo("2-2x1");
    }

    @Test
    void invalidAcknowledgementsChangeNothing() throws IOException {
        append(3);
        ShareMember member = member();
        member.fetch();
        ShareMember other = member();
        other.send(other.nextFetch().setMaxWaitMs(0));

        assertThat(other.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(List.of(
                        member.acknowledge(0, 3, ACCEPT),
                        member.acknowledge(0, Long.MAX_VALUE, ACCEPT),
                        member.acknowledge(2, 1, ACCEPT),
                        member.acknowledge(0, 2),
                        member.acknowledge(0, 2, ACCEPT, ACCEPT),
                        member.acknowledge(0, 2, RENEW)))
                .containsOnly(ErrorCode.INVALID_REQUEST);
        assertThat(member.send(member.acknowledgement(0, 2, RENEW).setIsRenewAck(true)))
                .isEqualTo(ErrorCode.NONE);
        assertThat(member.acknowledge(0, 2, ACCEPT)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void sessionsCheckTheirEpochs() throws IOException {
        ShareMember member = member();
        assertThat(member.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
        assertThat(member.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.SHARE_SESSION_NOT_FOUND);
        for (ShareFetchRequest invalid : List.of(
                with(ShareMember.opening(group, "m", topic.id()), 0, 0, ACCEPT),
                ShareMember.opening(group, "", topic.id()),
                ShareMember.opening(group, "m", topic.id()).setGroupId(null),
                ShareMember.opening(group, "m", topic.id()).setIsRenewAck(true))) {
            assertThat(member.send(invalid).errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code());
        }

        member.epoch = 0;
        member.send(member.nextFetch().setMaxWaitMs(0));
        assertThat(member.send(member.nextFetch().setShareSessionEpoch(2)).errorCode())
                .isEqualTo(ErrorCode.INVALID_SHARE_SESSION_EPOCH.code());
    }

    @Test
    void aDisconnectFreesTheSessionsOfAFullNode() throws IOException {
        ShareMember many = member(2, group);
        List<Short> errors = new ArrayList<>();
        for (int i = 0; i <= SESSIONS_MAX; i++) {
            errors.add(
                    many.send(ShareMember.opening(group, "m" + i, topic.id())).errorCode());
        }
        assertThat(errors).startsWith((short) 0).endsWith(ErrorCode.SHARE_SESSION_LIMIT_REACHED.code());

        many.close();
        ShareMember next = member(2, group);
        Wait.until(
                "a session opens",
                () -> next.send(ShareMember.opening(group, "n", topic.id())).errorCode() == 0);
    }

    @Test
    void errorsNameTheLeader() throws IOException {
        ShareMember misdirected = member(2, group);
        ShareFetchResponse response = misdirected.send(misdirected.nextFetch());
        assertThat(only(response).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(only(response).currentLeader().leaderId()).isEqualTo(1);
        assertThat(response.nodeEndpoints())
                .extracting(ShareFetchResponse.NodeEndpoint::port)
                .containsExactly(cluster.node(1).port());
        assertThat(misdirected.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);

        ShareMember unassigned = member(1, "never-assigned");
        assertThat(only(unassigned.send(unassigned.nextFetch())).errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void aResetReplacesTheCachedState() throws IOException {
        append(3);
        ShareMember member = member();
        member.fetch();
        member.acknowledge(0, 2, ACCEPT);
        resetTo(1);
        assertThat(member().fetch()).isEqualTo("1-2x1");

        // A member that stayed connected must not receive a record that the reset skipped.
        member.send(member.nextFetch().setMaxWaitMs(0));
        append(2);
        resetTo(4);
        Wait.until("the member receives records", () -> {
            String ranges = member.fetch();
            assertThat(ranges).isIn("", "4-4x1");
            return !ranges.isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"earliest, 0", "by_duration:PT1H, 1", "latest, 2"})
    void theOffsetResetIsStoredWhenItIsApplied(String strategy, long start) throws Exception {
        configure(Map.of("share.auto.offset.reset", strategy));
        resetTo(ShareState.NO_OFFSET);
        append(1, System.currentTimeMillis() - Duration.ofHours(2).toMillis());
        append(1);
        var poll = member().startFetch(request -> request.setMaxRecords(1));
        Wait.until("the start offset is stored", () -> stored().startOffset() == start);
        append(1);

        assertThat(acquired(poll.call())).isEqualTo(start + "-" + start + "x1");
    }

    @Test
    void deletedRecordsAreSkipped() throws IOException {
        append(3);
        var partition = new DeleteRecordsRequest.DeleteRecordsPartition().setOffset(2);
        producer.ask(
                ApiKey.DELETE_RECORDS,
                2,
                new DeleteRecordsRequest()
                        .setTimeoutMs(60_000)
                        .setTopics(List.of(new DeleteRecordsRequest.DeleteRecordsTopic()
                                .setName(topic.name())
                                .setPartitions(List.of(partition)))));

        assertThat(member().fetch()).isEqualTo("2-2x1");
    }

    @Test
    void aRecordIsArchivedOnlyAfterItsDeadLetterReachedAnotherNode() throws Exception {
        String name = "dlq." + topic.name();
        configure(
                Map.of("errors.deadletterqueue.topic.name", name, "errors.deadletterqueue.copy.record.enable", "true"));
        append(3);
        ShareMember member = member();
        member.fetch();
        member.acknowledge(0, 2, ACCEPT, REJECT, ACCEPT);
        assertThat(stored().ranges().get(0)).isEqualTo(new ShareState.Range(1, 1, ShareState.RecordState.ARCHIVING, 1));

        UUID id = new UUID(9, 9);
        Map<String, String> configs = Map.of("errors.deadletterqueue.group.enable", "true");
        Wait.result(cluster.store.createTopics(List.of(new NewTopic(id, name, false, List.of(List.of(2)), configs))));
        Wait.until("the record is archived", () -> stored().startOffset() == 3);

        try (BrokerClient reader = new BrokerClient(cluster.node(2))) {
            var data = BrokerClient.only(
                    reader.fetch(BrokerClient.toFetch(BrokerClient.inTopic(id, BrokerClient.fetchAt(0, 0)))));
            RecordReader letter = RecordReader.open(
                    new RecordBatch(((BufferRecords) Objects.requireNonNull(data.records())).buffer()), 1_000);
            assertThat(letter.next()).isTrue();
            assertThat(text(letter.key()) + " " + text(letter.value())).isEqualTo("k value-1");
            assertThat(letter.headers())
                    .extracting(header -> text(header.key()) + "=" + text(header.value()))
                    .containsExactly(
                            "__dlq.errors.topic=" + topic.name(),
                            "__dlq.errors.partition=0",
                            "__dlq.errors.offset=1",
                            "__dlq.errors.group=" + group,
                            "__dlq.errors.delivery.count=1",
                            "__dlq.errors.message=Offset rejected by client.");
            assertThat(letter.next()).isFalse();
        }
    }

    @Test
    void aDeadLetterWaitsWhileItsTopicIsSealed() throws Exception {
        String name = "dlq." + topic.name();
        Map<String, String> configs = Map.of("errors.deadletterqueue.group.enable", "true");
        Wait.result(cluster.store.createTopics(List.of(
                new NewTopic(new UUID(8, 8), name, false, List.of(List.of(2)), LinkedTopic.withSeal(configs, true)))));
        configure(Map.of("errors.deadletterqueue.topic.name", name));
        append(1);
        ShareMember member = member();
        member.fetch();
        try (LoggedWarnings warnings = new LoggedWarnings(DeadLetterWriter.class.getName())) {
            member.acknowledge(0, 0, REJECT);
            Wait.until("the write fails", () -> warnings.messages().toString().contains("rowlock link unseal"));
        }
        assertThat(stored().startOffset()).isZero();

        Wait.result(cluster.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.Topic(name), (current, overrides) -> new ConfigChange.Decision.Replace(configs)))));
        Wait.until("the record is archived", () -> stored().startOffset() == 1);
    }

    @Test
    void aDeadLetterWaitsUntilItsCopyFits() throws Exception {
        String name = "dlq." + topic.name();
        String enable = "errors.deadletterqueue.group.enable";
        Wait.result(cluster.store.createTopics(List.of(new NewTopic(
                new UUID(6, 6),
                name,
                false,
                List.of(List.of(2)),
                Map.of(enable, "true", "max.message.bytes", "330")))));
        configure(
                Map.of("errors.deadletterqueue.topic.name", name, "errors.deadletterqueue.copy.record.enable", "true"));
        append(1);
        ShareMember member = member();
        member.fetch();
        Matcher needed;
        try (LoggedWarnings warnings = new LoggedWarnings(DeadLetterWriter.class.getName())) {
            member.acknowledge(0, 0, REJECT);
            Wait.until("the write fails", () -> warnings.messages().toString().contains("does not fit"));
            needed = Pattern.compile("at least (\\d+)")
                    .matcher(warnings.messages().toString());
        }
        assertThat(needed.find()).isTrue();
        assertThat(stored().startOffset()).isZero();

        Map<String, String> raised = Map.of(enable, "true", "max.message.bytes", needed.group(1));
        Wait.result(cluster.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.Topic(name), (current, overrides) -> new ConfigChange.Decision.Replace(raised)))));
        Wait.until("the record is archived", () -> stored().startOffset() == 1);
    }

    @Test
    void aDeadLetterIsNotCheckedAgainstSchemas() throws Exception {
        String name = "dlq." + topic.name();
        Map<String, String> configs =
                Map.of("errors.deadletterqueue.group.enable", "true", "value.schema.validation", "id");
        Wait.result(cluster.store.createTopics(
                List.of(new NewTopic(new UUID(7, 7), name, false, List.of(List.of(2)), configs))));
        configure(
                Map.of("errors.deadletterqueue.topic.name", name, "errors.deadletterqueue.copy.record.enable", "true"));
        append(1);
        ShareMember member = member();
        member.fetch();
        member.acknowledge(0, 0, REJECT);

        Wait.until("the record is archived", () -> stored().startOffset() == 1);
    }

    @Test
    void aCompactedTopicWithTheDefaultNameReceivesNoLetter() throws Exception {
        String enable = "errors.deadletterqueue.group.enable";
        String name = "dlq." + group;
        Wait.result(cluster.store.createTopics(List.of(new NewTopic(
                UUID.randomUUID(),
                name,
                false,
                List.of(List.of(2)),
                Map.of(enable, "true", "cleanup.policy", "compact")))));
        cluster.node(1).awaitServed(Wait.result(cluster.store.changesSince(0)).version());
        append(1);
        ShareMember member = member();
        member.fetch();

        try (LoggedWarnings warnings = new LoggedWarnings(DeadLetterWriter.class.getName())) {
            member.acknowledge(0, 0, REJECT);
            Wait.until("the write fails", () -> warnings.messages().toString().contains("compaction would"));
        }
        assertThat(stored().startOffset()).isZero();

        Wait.result(cluster.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.Topic(name),
                (current, overrides) -> new ConfigChange.Decision.Replace(Map.of(enable, "true"))))));
        Wait.until("the record is archived", () -> stored().startOffset() == 1);
    }

    private static String text(@Nullable ByteBuf bytes) {
        return Objects.requireNonNull(bytes).toString(StandardCharsets.UTF_8);
    }
}
