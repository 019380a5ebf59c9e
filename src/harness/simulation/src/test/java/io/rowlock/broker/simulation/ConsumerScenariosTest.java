package io.rowlock.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.admin.configs.ResourceTypes;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.PreviewConfigsResponse;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.SyncGroupResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lag and the problems of consumers, and retention that waits for them, on one simulated node. */
class ConsumerScenariosTest {

    private static final String TOPIC = "orders";
    private static final String LOSS_OF_BILLING =
            "data-loss: A consumer has lost 2 records of topic orders that retention or a trim had"
                    + " deleted before its commit: offsets 1 to 2 of partition 0. Its group: billing.";
    private static final String GENERATED = "cache-3f2b8c1e-7d4a-4e9b-a6c5-0918d7e6f5a4";

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final SimSite site = new SimSite(
            1,
            Map.of(
                    "log.retention.check.interval.ms", "2000",
                    "consumer.stall.timeout.ms", "40000",
                    "offsets.retention.check.interval.ms", "10000",
                    "group.initial.rebalance.delay.ms", "0"),
            null);

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    private void start(Map<String, String> configs) {
        site.create(TOPIC, configs);
        site.restart();
    }

    private void commit(String group, long offset) {
        site.call(
                9,
                SimSite.commitRequest(group, TOPIC, offset),
                OffsetCommitResponse.class,
                response -> response.topics().get(0).partitions().get(0).errorCode() == 0);
    }

    /** Gives a group a member that stays for half an hour. */
    private void join(String group) {
        join(group, 1_800_000);
    }

    /** The member sends no heartbeat. */
    private void join(String group, int sessionMillis) {
        ByteBuf subscription = Unpooled.buffer().writeShort(0).writeInt(1).writeShort(TOPIC.length());
        subscription.writeBytes(TOPIC.getBytes(UTF_8)).writeInt(-1);
        JoinGroupResponse joined = site.call(
                3,
                new JoinGroupRequest()
                        .setGroupId(group)
                        .setSessionTimeoutMs(sessionMillis)
                        .setRebalanceTimeoutMs(10_000)
                        .setProtocolType("consumer")
                        .setProtocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(ByteBufUtil.getBytes(subscription)))),
                JoinGroupResponse.class,
                response -> response.errorCode() == 0);
        site.call(
                3,
                new SyncGroupRequest()
                        .setGroupId(group)
                        .setGenerationId(joined.generationId())
                        .setMemberId(joined.memberId()),
                SyncGroupResponse.class,
                response -> response.errorCode() == 0);
    }

    private void writeInTransaction(String key, boolean commit) {
        InitProducerIdResponse producer = site.call(
                5,
                new InitProducerIdRequest().setTransactionalId(key).setTransactionTimeoutMs(60_000),
                InitProducerIdResponse.class,
                response -> response.errorCode() == 0);
        site.produce(
                TOPIC,
                key,
                record(key, key)
                        .producer(producer.producerId(), producer.producerEpoch(), 0)
                        .transactional());
        site.call(
                5,
                new EndTxnRequest()
                        .setTransactionalId(key)
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch())
                        .setCommitted(commit),
                EndTxnResponse.class,
                response -> response.errorCode() == 0);
        site.advance(1);
    }

    private RecordBatchBuilder record(String key, String value) {
        return new RecordBatchBuilder(CompressionType.NONE)
                .add(site.clock().wallMillis(), key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    private List<DescribedConsumer> consumers() {
        return site.call(
                        0,
                        new DescribeConsumersRequest().setTopic(TOPIC),
                        DescribeConsumersResponse.class,
                        response -> response.errorCode() == 0)
                .consumers();
    }

    private List<String> problems() {
        return site.problems().stream()
                .map(each -> each.kind() + ": " + each.message())
                .toList();
    }

    @Test
    void lagIsInRecordsAndInSeconds() {
        start(Map.of());
        site.write(TOPIC, "a");
        site.advance(20);
        site.write(TOPIC, "b", "c");
        commit("billing", 1);
        site.advance(9);

        assertThat(consumers()).singleElement().satisfies(billing -> {
            assertThat(billing.lag()).isEqualTo(2);
            assertThat(billing.lagMs()).isBetween(10_000L, 11_000L);
            assertThat(billing.expiresAtMs() - site.clock().wallMillis() + billing.lagMs())
                    .isCloseTo(Duration.ofDays(37).toMillis(), within(100L));
        });
    }

    @Test
    void aRunningConsumerThatMakesNoProgressIsNamed() {
        start(Map.of());
        site.write(TOPIC, "a", "b");
        commit("billing", 1);
        site.advance(45);
        join("billing");
        site.advance(25);
        assertThat(problems()).as("the time before its start does not count").isEmpty();

        site.advance(35);

        assertThat(problems())
                .singleElement(STRING)
                .startsWith(
                        "consumer-stalled: A consumer of topic orders is running, but has not passed offset 1 of partition 0")
                .endsWith("It is the group billing.");
    }

    @Test
    void aFrozenMemberStaysListedAfterItsSessionUnlikeOneThatHasStopped() {
        start(Map.of("retention.consumers", "frozen,stopped,assigned"));
        site.write(TOPIC, "a", "b", "c");
        List.of("frozen", "stopped", "assigned").forEach(group -> commit(group, 1));
        site.advance(10);
        commit("assigned", 2);
        join("frozen", 45_000);
        join("stopped", 10_000);

        site.advance(180);

        assertThat(problems())
                .singleElement(STRING)
                .startsWith("consumer-stalled: A consumer of topic orders stopped making progress 3 minutes ago")
                .endsWith("It is the group frozen.");
        commit("frozen", 2);
        site.advance(20);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFrozenMemberIsListedAlthoughRetentionDoesNotWaitForIt() {
        start(Map.of());
        site.write(TOPIC, "a", "b");
        commit("billing", 1);
        join("billing", 45_000);

        site.advance(80);

        assertThat(problems()).singleElement(STRING).contains("its group lost its members");
    }

    @Test
    void markersAndAbortedRecordsAreNoLagAndNoLoss() {
        start(Map.of("retention.ms", "60000", "retention.consumers", "billing"));
        writeInTransaction("committed", true);
        writeInTransaction("aborted", false);
        commit("billing", 1);
        join("billing");
        site.advance(50);
        assertThat(consumers())
                .extracting(DescribedConsumer::lag, DescribedConsumer::lagMs)
                .containsExactly(tuple(0L, 0L));

        site.advance(30);
        site.restart();
        site.advance(40);

        assertThat(site.start(TOPIC)).isEqualTo(4);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aRunningConsumerIsWarnedAndThenOvertaken() {
        start(Map.of("retention.ms", "200000"));
        site.write(TOPIC, "a", "b", "c");
        commit("billing", 1);
        join("billing");
        site.advance(196);
        assertThat(problems())
                .singleElement(STRING)
                .startsWith("consumer-near-retention")
                .contains("expires in");

        site.advance(30);

        assertThat(problems())
                .containsExactlyInAnyOrder(
                        LOSS_OF_BILLING,
                        "consumer-overtaken: A consumer of topic orders has lost 2 records to retention or a trim. It is the group billing.");
    }

    @Test
    void theLossOfAStoppedGroupIsListedOnce() {
        start(Map.of());
        site.write(TOPIC, "a", "b", "c");
        List.of("billing", "console-consumer-17", GENERATED).forEach(group -> commit(group, 1));
        site.advance(10);
        site.trim(TOPIC, 3);
        site.advance(20);
        assertThat(problems()).containsExactly(LOSS_OF_BILLING);

        site.restart();
        commit("billing", 3);
        site.advance(20);

        assertThat(problems()).containsExactly(LOSS_OF_BILLING);
    }

    @Test
    void aGroupLosesRecordsInAPartitionWithoutItsCommit() {
        Wait.result(site.store()
                .createTopics(List.of(new NewTopic(
                        site.world.random.uuid(),
                        TOPIC,
                        false,
                        List.of(List.of(1), List.of(1)),
                        Map.of("retention.ms", "60000")))));
        site.restart();
        site.write(TOPIC, "before the group");
        commit("billing", 0);
        site.advance(20);
        site.write(TOPIC, "a", "b");

        site.advance(100);

        assertThat(problems()).containsExactly(LOSS_OF_BILLING.replace("partition 0", "partition 1"));
    }

    @Test
    void aConsumerThatHasNeverCommittedIsStalledUnlessItIsTemporary() {
        start(Map.of());
        site.write(TOPIC, "a");
        join("billing");
        join(GENERATED);

        site.advance(70);

        assertThat(problems())
                .singleElement(STRING)
                .startsWith(
                        "consumer-stalled: A consumer of topic orders is running, but has never committed in partition 0")
                .endsWith("It is the group billing.");
    }

    private void inheritAShortRetention() {
        site.world.settings.put("log.retention.ms", "10000");
    }

    @Test
    void anInheritedRetentionWaitsForEveryPermanentGroup() {
        inheritAShortRetention();
        start(Map.of());
        List.of("billing", "console-consumer-17", GENERATED).forEach(group -> commit(group, 0));
        site.write(TOPIC, "a");

        site.advance(60);
        assertThat(site.start(TOPIC)).isZero();
        assertThat(consumers())
                .filteredOn(DescribedConsumer::named)
                .extracting(DescribedConsumer::name)
                .containsExactly("billing");
        commit("billing", 1);
        site.advance(30);

        assertThat(site.start(TOPIC)).isOne();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aNodeDeletesNothingThatTheDefaultOfAnotherRetains() {
        inheritAShortRetention();
        Wait.result(site.store().updateEntries(entries -> {
            NodeDefaults.store(entries, 2, Map.of("log.retention.ms", "-1"));
            return true;
        }));
        start(Map.of());
        site.write(TOPIC, "a");
        site.advance(30);

        assertThat(site.start(TOPIC)).isZero();
        assertThat(NodeDefaults.of(1, site.image())).containsEntry("log.retention.ms", "10000");
        assertThat(problems()).singleElement(STRING).contains("conflicting-settings", "log.retention.ms=-1");
        site.create("protected", Map.of());
        site.advance(1);
        assertThat(site.alter("protected", "deletion.protection", "true")).isEqualTo(ErrorCode.NONE);
        assertThat(site.topic("protected").configs()).containsEntry("retention.ms", "-1");

        Wait.result(site.store().unregister(2));
        site.advance(10);
        assertThat(site.start(TOPIC)).isOne();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFirstCommitJustBeforeARoundOfRetentionCounts() {
        site.world.settings.putAll(Map.of("log.retention.ms", "10000", "log.retention.check.interval.ms", "60000"));
        start(Map.of());
        site.write(TOPIC, "a");
        site.advance(10);
        site.await(() -> "a round", () -> site.start(TOPIC) == 1);
        site.write(TOPIC, "b");
        site.advance(58);

        commit("billing", 1);
        site.advance(10);

        assertThat(site.start(TOPIC)).isOne();
    }

    private long estimate(String name, String value) {
        PreviewConfigsRequest request = new PreviewConfigsRequest()
                .setResourceType(ResourceTypes.TOPIC)
                .setResourceName(TOPIC)
                .setConfigs(List.of(new PreviewConfigsRequest.PreviewedConfig()
                        .setName(name)
                        .setValue(value)));
        return site.call(0, request, PreviewConfigsResponse.class, response -> response.countedPartitions() == 1)
                .records();
    }

    @Test
    void theEstimateOfAChangeCountsOnlyWhatNoConsumerHolds() {
        inheritAShortRetention();
        start(Map.of());
        site.write(TOPIC, "a", "b", "c");
        commit("billing", 1);
        site.advance(30);

        assertThat(estimate("retention.consumers.max.ms", "60000")).isOne();
        assertThat(estimate("retention.consumers.max.ms", "1000")).isEqualTo(3);
        assertThat(estimate("retention.ms", "20000")).as("it ends the wait").isEqualTo(3);
    }

    @Test
    void theBrokerLimitsTheWait() {
        inheritAShortRetention();
        site.world.settings.put("log.retention.consumers.max.ms", "30000");
        start(Map.of());
        site.write(TOPIC, "a", "b", "c");
        commit("billing", 1);

        site.advance(35);
        assertThat(site.start(TOPIC)).isZero();
        site.advance(40);

        assertThat(problems()).containsExactly(LOSS_OF_BILLING);
    }

    @Test
    void protectionKeepsTheWaitUntilTheRetentionIsSet() {
        inheritAShortRetention();
        start(Map.of());
        commit("billing", 0);
        assertThat(site.alter(TOPIC, "deletion.protection", "true")).isEqualTo(ErrorCode.NONE);
        assertThat(site.alter(TOPIC, "retention.consumers.max.ms", "0")).isEqualTo(ErrorCode.POLICY_VIOLATION);
        site.write(TOPIC, "a");

        site.advance(40);
        assertThat(site.start(TOPIC)).isZero();
        assertThat(site.alter(TOPIC, "retention.ms", "10000")).isEqualTo(ErrorCode.NONE);
        site.advance(5);

        assertThat(site.start(TOPIC)).isOne();
    }

    @Test
    void theWaitEndsWithAListedLossBeforeTheDiskIsFull() {
        site.world.diskReserveBytes = 64 << 20;
        inheritAShortRetention();
        start(Map.of());
        site.write(TOPIC, "a", "b", "c");
        commit("billing", 1);
        site.advance(40);
        assertThat(site.start(TOPIC)).isZero();

        site.node.disk().setCapacity(site.node.disk().usedBytes() + site.world.diskReserveBytes * 6 / 5);
        site.advance(40);

        assertThat(site.start(TOPIC)).isEqualTo(3);
        assertThat(problems()).contains(LOSS_OF_BILLING).noneMatch(each -> each.startsWith("disk-full"));
    }

    /** Kafka Streams does that with its repartition topics. */
    @Test
    void aConsumerThatTrimsWhatItHasCommittedLosesNothing() {
        start(Map.of());
        for (int end = 2; end <= 40; end += 2) {
            site.write(TOPIC, "a", "b");
            site.advance(end % 25);
            commit("streams", end);
            site.trim(TOPIC, end);
        }
        site.advance(20);

        assertThat(problems()).isEmpty();
    }

    @Test
    void anOffsetBeyondTheEndAndAnUnknownNameAreProblems() {
        start(Map.of("retention.consumers", "biling,report-*"));
        commit("billing", 7);
        site.advance(20);

        assertThat(problems())
                .satisfiesExactly(
                        beyond -> assertThat(beyond).startsWith("consumer-beyond-end"),
                        name -> assertThat(name)
                                .endsWith(
                                        "so it holds all records, for up to retention.consumers.max.ms. The name is biling."),
                        prefix -> assertThat(prefix).endsWith("so it holds nothing. The name is report-*."));
    }

    @Test
    void retentionWaitsUpToItsMaximumAndKeepsTheOffsets() {
        site.world.settings.put("offsets.retention.minutes", "1");
        start(Map.of("retention.ms", "10000", "retention.consumers", "bill*", "retention.consumers.max.ms", "120000"));
        commit("billing", 0);
        commit("console", 0);
        site.write(TOPIC, "a");
        site.advance(110);
        assertThat(site.start(TOPIC)).isZero();
        assertThat(consumers()).extracting(DescribedConsumer::name).containsExactly("billing");

        site.advance(45);
        assertThat(site.start(TOPIC)).isOne();
        assertThat(problems())
                .filteredOn(each -> each.endsWith("billing."))
                .singleElement(STRING)
                .startsWith("data-loss");
    }

    @Test
    void aRecordThatArrivesExpiredWaitsAsLong() {
        start(Map.of("retention.ms", "1", "retention.consumers", "billing", "retention.consumers.max.ms", "120000"));
        long seconds = site.clock().wallMillis() / 1000;
        site.produce(TOPIC, null, new RecordBatchBuilder(CompressionType.NONE).add(seconds, null, new byte[1]));
        site.advance(110);
        assertThat(site.start(TOPIC)).isZero();

        site.advance(20);

        assertThat(site.start(TOPIC)).isOne();
    }

    @Test
    void theLimitOnTheSizeDoesNotWait() {
        start(Map.of("retention.bytes", "1", "segment.ms", "500", "retention.consumers", "billing"));
        commit("billing", 0);
        site.write(TOPIC, "a");
        site.write(TOPIC, "b");
        site.advance(10);

        assertThat(site.start(TOPIC)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTombstoneWaitsForANamedConsumerOrUnderAnInheritedLimit(boolean isNamed) {
        site.world.settings.put("log.cleaner.delete.retention.ms", "1000");
        Map<String, String> configs = new HashMap<>(
                Map.of("cleanup.policy", "compact", "segment.ms", "500", "min.cleanable.dirty.ratio", "0"));
        if (isNamed) {
            configs.putAll(Map.of("delete.retention.ms", "1000", "retention.consumers", "billing"));
        }
        start(configs);
        site.write(TOPIC, "gone");
        commit("billing", 1);
        site.produce(TOPIC, null, record("gone", null));
        writeForAWhile();
        assertThat(site.read(TOPIC, 0, 0)).containsKey(1L).doesNotContainKey(0L);

        commit("billing", 2);
        writeForAWhile();

        assertThat(site.read(TOPIC, 0, 0)).doesNotContainKey(1L);
    }

    private void writeForAWhile() {
        for (int second = 0; second < 15; second++) {
            site.write(TOPIC, "other");
        }
    }

    @Test
    void aProtectedTopicKeepsItsConsumersAndBadNamesAreRejected() {
        start(Map.of("retention.consumers", "billing", "deletion.protection", "true"));

        assertThat(site.alter(TOPIC, "retention.consumers", "shipping")).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(site.alter(TOPIC, "retention.consumers.max.ms", "1")).isEqualTo(ErrorCode.POLICY_VIOLATION);
        String tooMany =
                IntStream.rangeClosed(0, 100).mapToObj(each -> "g" + each).collect(Collectors.joining(","));
        assertThat(List.of("b*g", "billing," + "x".repeat(256), tooMany))
                .allSatisfy(names -> assertThat(site.alter(TOPIC, "retention.consumers", names))
                        .isEqualTo(ErrorCode.INVALID_CONFIG));
        assertThat(site.alter(TOPIC, "retention.consumers", "bill*, shipping")).isEqualTo(ErrorCode.NONE);
    }
}
