package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.client.internal.FakeBroker;
import io.rowlock.client.internal.share.ShareConsumerLoop;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.ShareAcknowledgeRequest;
import io.rowlock.protocol.message.ShareAcknowledgeResponse;
import io.rowlock.protocol.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchResponse;
import io.rowlock.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.rowlock.protocol.message.ShareFetchResponse.ShareFetchableTopicResponse;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse.Assignment;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse.TopicPartitions;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests how many records a share consumer acquires and how long it holds them, against a leader with endless records. The
 * consumer may not describe its group's settings. */
class ShareLocksTest extends SimulatedGroup {

    private static final List<String> TYPES = List.of("gap", "accept", "release", "reject", "renew");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Integer> fetchSizes = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final Deque<ErrorCode> acknowledgeErrors = new ArrayDeque<>();
    private final AssertSubscriber<AcquiredRecord> subscriber = AssertSubscriber.create(1);
    private long nextOffset;
    private short deliveryCount = 1;
    private boolean corruptsNext;
    private int recordBytes = 1;
    private CompressionType compression = CompressionType.NONE;
    private ShareConsumerConfig config =
            ShareConsumerConfig.inGroup("group").withAcquiredMax(20).withRenewalLimit(Duration.ofSeconds(35));

    private ShareConsumer start() {
        broker.others.put(
                ApiKey.SHARE_GROUP_HEARTBEAT,
                request -> new ShareGroupHeartbeatResponse()
                        .setMemberEpoch(1)
                        .setHeartbeatIntervalMs(5_000)
                        .setAssignment(new Assignment()
                                .setTopicPartitions(List.of(new TopicPartitions()
                                        .setTopicId(broker.topicId)
                                        .setPartitions(List.of(0))))));
        broker.others.put(
                ApiKey.DESCRIBE_CONFIGS,
                request -> new DescribeConfigsResponse()
                        .setResults(List.of(new DescribeConfigsResponse.DescribeConfigsResult()
                                .setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()))));
        broker.others.put(ApiKey.SHARE_FETCH, request -> fetch((ShareFetchRequest) request));
        broker.others.put(ApiKey.SHARE_ACKNOWLEDGE, request -> acknowledge((ShareAcknowledgeRequest) request));
        ShareConsumer consumer =
                new ShareConsumerLoop(config, new Subscription.Topics(Set.of(FakeBroker.TOPIC)), client, cluster, loop);
        consumer.records().subscribe().withSubscriber(subscriber);
        scheduler.advance(SECOND);
        return consumer;
    }

    private ApiMessage fetch(ShareFetchRequest request) {
        fetchSizes.add(request.maxRecords());
        RecordBatchBuilder builder = new RecordBatchBuilder(compression).baseOffset(nextOffset);
        // The batch has one more record than is acquired.
        for (int i = 0; i <= request.maxRecords(); i++) {
            builder.add(0, null, new byte[recordBytes]);
        }
        ByteBuf batch = builder.build();
        if (corruptsNext) {
            batch.setByte(batch.writerIndex() - 2, 1);
            corruptsNext = false;
        }
        AcquiredRecords range = new AcquiredRecords().setFirstOffset(nextOffset).setDeliveryCount(deliveryCount);
        nextOffset += request.maxRecords();
        return new ShareFetchResponse()
                .setAcquisitionLockTimeoutMs(30_000)
                .setResponses(List.of(new ShareFetchableTopicResponse()
                        .setTopicId(broker.topicId)
                        .setPartitions(List.of(new ShareFetchResponse.PartitionData()
                                .setRecords(new BufferRecords(batch))
                                .setAcquiredRecords(List.of(range.setLastOffset(nextOffset - 1)))))));
    }

    private ApiMessage acknowledge(ShareAcknowledgeRequest request) {
        request.topics().stream()
                .flatMap(topic -> topic.partitions().get(0).acknowledgementBatches().stream())
                .forEach(batch ->
                        acknowledged.add(TYPES.get(batch.acknowledgeTypes().get(0)) + " " + batch.firstOffset() + "-"
                                + batch.lastOffset()));
        ErrorCode error = acknowledgeErrors.isEmpty() ? ErrorCode.NONE : acknowledgeErrors.remove();
        return new ShareAcknowledgeResponse()
                .setResponses(List.of(new ShareAcknowledgeTopicResponse()
                        .setTopicId(broker.topicId)
                        .setPartitions(
                                List.of(new ShareAcknowledgeResponse.PartitionData().setErrorCode(error.code())))));
    }

    private CompletableFuture<Void> acceptLast() {
        return subscriber.getLastItem().accept().subscribeAsCompletionStage();
    }

    /** Processes records one at a time, and leaves the last one in process. */
    private void process(int count, Duration each) {
        for (int i = 0; i < count; i++) {
            assertThat(acceptLast()).isNotCompletedExceptionally();
            subscriber.request(1);
            scheduler.advance(each);
        }
    }

    @Test
    void aLockIsRenewedUntilTheLimitAndThenExpires() {
        start();
        scheduler.advance(Duration.ofMinutes(2));
        CompletableFuture<Void> late = acceptLast();
        scheduler.advance(SECOND);
        assertThat(acknowledged).containsExactly("renew 0-0", "renew 0-0", "renew 0-0");
        assertThat(late).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("the lock has expired");
    }

    @Test
    void byDefaultALockLastsAsLongAsItsJob() {
        config = ShareConsumerConfig.inGroup("group");
        start();

        scheduler.advance(Duration.ofMinutes(10));
        CompletableFuture<Void> late = acceptLast();
        scheduler.advance(SECOND);

        assertThat(late).isCompleted();
        assertThat(acknowledged).contains("accept 0-0");
    }

    @Test
    void aSlowSubscriberGetsNoRecordInAdvance() {
        start();
        process(10, SECOND);
        assertThat(fetchSizes).containsOnly(1);
        assertThat(nextOffset).isEqualTo(subscriber.getItems().size());
    }

    @Test
    void aFastSubscriberPrefetchesAndReleasesThoseRecordsWhenItStalls() {
        start();
        process(50, Duration.ofMillis(3));
        int delivered = subscriber.getItems().size();
        assertThat(nextOffset - delivered).isBetween(10L, 19L);
        scheduler.advance(Duration.ofSeconds(5));
        assertThat(acknowledged).last().asString().startsWith("release").endsWith("-" + (nextOffset - 1));
        assertThat(acknowledged).anyMatch(each -> each.startsWith("release " + delivered + "-"));
    }

    @Test
    void waitingNeverUsesUpASecondDelivery() {
        deliveryCount = 2;
        start();
        process(50, Duration.ofMillis(3));
        scheduler.advance(Duration.ofMinutes(2));
        assertThat(acknowledged).noneMatch(each -> each.startsWith("release"));
        assertThat(acknowledged).last().asString().startsWith("renew").endsWith("-" + (nextOffset - 1));
    }

    @Test
    void anAcknowledgementIsRetriedUnlessTheLeaderHasChanged() {
        start();
        acknowledgeErrors.add(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        CompletableFuture<Void> retried = acceptLast();
        subscriber.request(1);
        scheduler.advance(SECOND);
        acknowledgeErrors.add(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        CompletableFuture<Void> lost = acceptLast();
        scheduler.advance(SECOND);
        assertThat(retried).isCompleted();
        assertThat(lost).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("NOT_LEADER_OR_FOLLOWER");
        assertThat(acknowledged).containsExactly("accept 0-0", "accept 0-0", "accept 1-1");
    }

    @Test
    void aCorruptBatchIsReleased() {
        corruptsNext = true;
        start();
        assertThat(acknowledged).containsExactly("release 0-0");
        assertThat(subscriber.getLastItem().record().offset()).isEqualTo(1);
    }

    @Test
    void closingWaitsForTheRecordInProcess() {
        ShareConsumer consumer = start();
        CompletableFuture<Void> closed = consumer.close(Duration.ofSeconds(5)).subscribeAsCompletionStage();
        scheduler.advance(SECOND);
        assertThat(closed).isNotDone();
        CompletableFuture<Void> accepted = acceptLast();
        scheduler.advance(SECOND);
        assertThat(accepted).isCompleted();
        assertThat(closed).isCompleted();
        assertThat(acknowledged).containsExactly("accept 0-0");
        subscriber.assertCompleted();
    }

    @Test
    void aChoiceThatCannotBeStoredFailsTheConsumer() {
        config = config.withAutoOffsetReset(OffsetReset.LATEST);
        start();

        assertThat(subscriber.getFailure()).hasMessageContaining("Allow DescribeConfigs and AlterConfigs");
    }

    @Test
    void aPostponedRecordStaysLockedForHoursAndIsNotReleased() {
        ShareConsumer consumer = start();
        AcquiredRecord first = subscriber.getLastItem();

        assertThat(consumer.postpone(List.of(first), Duration.ofHours(2)).subscribeAsCompletionStage())
                .isNotCompletedExceptionally();
        scheduler.advance(Duration.ofHours(2));
        subscriber.request(1);
        scheduler.advance(SECOND);
        CompletableFuture<Void> accepted = acceptLast();
        scheduler.advance(SECOND);

        assertThat(subscriber.getLastItem()).isSameAs(first);
        assertThat(accepted).isCompleted();
        assertThat(acknowledged).contains("accept 0-0").doesNotContain("release 0-0");
    }

    @Test
    void postponedRecordsTakeTurnsWithNewOnes() {
        ShareConsumer consumer = start();
        subscriber.request(4);
        scheduler.advance(SECOND);
        for (AcquiredRecord each : subscriber.getItems()) {
            assertThat(consumer.postpone(List.of(each), Duration.ZERO).subscribeAsCompletionStage())
                    .isNotCompletedExceptionally();
        }
        scheduler.advance(SECOND);

        for (int i = 0; i < 4; i++) {
            subscriber.request(1);
            scheduler.advance(Duration.ofMillis(200));
        }

        assertThat(subscriber.getItems().subList(5, 9))
                .extracting(each -> each.record().offset())
                .containsExactly(0L, 5L, 1L, 6L);
    }

    @Test
    void theDecodedSizeLimitsTheAcquiredRecords() {
        recordBytes = 1_000;
        compression = CompressionType.GZIP;
        config = config.withFetch(FetchConfig.defaults().withBufferBytes(5_000));
        start();

        subscriber.request(100);
        scheduler.advance(SECOND);
        assertThat(nextOffset).isEqualTo(5);

        assertThat(acceptLast()).isNotCompletedExceptionally();
        scheduler.advance(SECOND);
        assertThat(nextOffset).isEqualTo(6);
    }

    @Test
    void closingReleasesNothingBecauseTheEndOfTheSessionIsNoAttempt() {
        ShareConsumer consumer = start();
        process(50, Duration.ofMillis(3));

        CompletableFuture<Void> closed = consumer.close(Duration.ofSeconds(5)).subscribeAsCompletionStage();
        scheduler.advance(Duration.ofSeconds(6));

        assertThat(closed).isCompleted();
        assertThat(acknowledged).noneMatch(each -> each.startsWith("release"));
    }
}
