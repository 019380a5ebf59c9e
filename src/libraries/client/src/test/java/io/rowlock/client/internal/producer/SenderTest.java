package io.rowlock.client.internal.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.FakeBroker;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SenderTest {

    private static final int RECORD_BYTES = 1_000;
    private static final OutgoingRecord RECORD = OutgoingRecord.of(FakeBroker.TOPIC, null, new byte[1]);

    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final Executor executor = task -> scheduler.schedule(Duration.ZERO, task);
    private final ClientLoop loop = new ClientLoop(executor, executor, scheduler, clock, new SimRandom(1));
    private final ClientConfig client = ClientConfig.of("broker:9092");
    private final FakeBroker broker = new FakeBroker(scheduler, 1);
    private final ClientMetadata cluster = new ClientMetadata(client, new ConnectionPool(client, broker, loop), loop);

    /** The producer must not wait for the next deadline check. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reusesTheBufferSpaceOfRejectedRecordsAtOnce(boolean topicIsRefused) {
        ErrorCode refused = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        broker.topicError = topicIsRefused ? refused : ErrorCode.NONE;
        broker.others.put(
                ApiKey.INIT_PRODUCER_ID, request -> new InitProducerIdResponse().setErrorCode(refused.code()));
        ProducerConfig oneFits =
                ProducerConfig.defaults().withRecordBytesMax(RECORD_BYTES).withBufferBytes(RECORD_BYTES);
        Sender sender = new Sender(oneFits, client, cluster, loop);
        OutgoingRecord record = OutgoingRecord.of(FakeBroker.TOPIC, null, new byte[RECORD_BYTES * 2 / 3]);
        var outcomes =
                IntStream.range(0, 5).mapToObj(each -> sender.send(record)).toList();
        scheduler.advance(Duration.ofSeconds(1));
        assertThat(outcomes)
                .extracting(CompletionStage::toCompletableFuture)
                .allSatisfy(outcome -> assertThat(outcome).isCompletedExceptionally());
    }

    @Test
    void aProducerWithoutRightsNamesTheMissingOneAndWorksOnceItIsGranted() {
        takeRecords(ErrorCode.NONE);
        AtomicInteger denials = new AtomicInteger();
        broker.others.put(ApiKey.INIT_PRODUCER_ID, request -> {
            denials.incrementAndGet();
            return new InitProducerIdResponse().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
        });
        Sender sender = new Sender(ProducerConfig.defaults(), client, cluster, loop);
        var denied = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(denied).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("Write on the topic");
        assertThat(denials).as("an idle producer does not keep asking").hasValueLessThan(4);

        takeRecords(ErrorCode.NONE);
        var granted = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(1));
        assertThat(granted).isCompleted();
    }

    /** The send has already failed, so the application would not learn that the record was written. */
    @Test
    void aClosedProducerSendsNothingAgain() {
        AtomicInteger attempts = takeRecords(ErrorCode.REQUEST_TIMED_OUT);
        broker.delays.put(ApiKey.PRODUCE, Duration.ofSeconds(10));
        Sender sender = new Sender(ProducerConfig.defaults(), client, cluster, loop);
        var outcome = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(1));
        sender.close(Duration.ofSeconds(5));
        scheduler.advance(Duration.ofMinutes(1));
        assertThat(outcome).isCompletedExceptionally();
        assertThat(attempts).hasValue(1);
    }

    /** A broker that has it would take the next record for a duplicate: same producer id, same sequence. */
    @Test
    void doesNotReuseTheSequenceOfARecordThatMayBeWritten() {
        AtomicLong lastId = new AtomicLong(6);
        broker.others.put(
                ApiKey.INIT_PRODUCER_ID,
                request -> new InitProducerIdResponse().setProducerId(lastId.incrementAndGet()));
        Iterator<ErrorCode> errors = List.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.INVALID_TIMESTAMP, ErrorCode.NONE)
                .iterator();
        List<Long> producers = new ArrayList<>();
        broker.others.put(ApiKey.PRODUCE, request -> {
            producers.add(batch((ProduceRequest) request).producerId());
            return answer(new PartitionProduceResponse()
                    .setErrorCode(errors.next().code())
                    .setRecordErrors(List.of(new BatchIndexAndErrorMessage().setBatchIndex(0))));
        });
        Sender sender = new Sender(ProducerConfig.defaults(), client, cluster, loop);
        var refused = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(refused).isCompletedExceptionally();
        sender.send(RECORD);
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(producers).containsExactly(7L, 7L, 8L);
    }

    /** The broker writes the first batch before it fails, and acknowledges a repeated sequence without writing. */
    @ParameterizedTest
    @ValueSource(shorts = {-1, 2, 7, 20, 42, 44, 45, 48, 56, 59, 120, 9_999})
    void writesTheRecordAfterOneThatFailedBehindItsWrite(short error) {
        AtomicLong lastId = new AtomicLong();
        broker.others.put(
                ApiKey.INIT_PRODUCER_ID,
                request -> new InitProducerIdResponse().setProducerId(lastId.incrementAndGet()));
        Set<List<Long>> sequences = new HashSet<>();
        List<Long> written = new ArrayList<>();
        broker.others.put(ApiKey.PRODUCE, request -> {
            RecordBatch batch = batch((ProduceRequest) request);
            boolean isFirst = written.isEmpty();
            if (sequences.add(List.of(batch.producerId(), (long) batch.baseSequence()))) {
                written.add(batch.maxTimestamp());
            }
            return answer(new PartitionProduceResponse().setErrorCode(isFirst ? error : 0));
        });
        Sender sender = new Sender(ProducerConfig.defaults(), client, cluster, loop);
        sender.send(RECORD);
        scheduler.advance(Duration.ofSeconds(10));
        long timestamp = clock.wallMillis();
        var next = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(10));
        assertThat(next).isCompleted();
        assertThat(written).containsOnlyOnce(timestamp);
    }

    private static RecordBatch batch(ProduceRequest request) {
        BufferRecords records = (BufferRecords) Objects.requireNonNull(
                request.topicData().get(0).partitionData().get(0).records());
        return new RecordBatch(records.buffer());
    }

    @Test
    void aGrantedPermissionTakesEffectSoon() {
        takeRecords(ErrorCode.NONE);
        broker.topicError = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        Sender sender = new Sender(ProducerConfig.defaults(), client, cluster, loop);
        sender.send(RECORD);
        scheduler.advance(Duration.ofSeconds(10));
        broker.topicError = ErrorCode.NONE;
        sender.send(RECORD);
        scheduler.advance(Duration.ofSeconds(10));
        var outcome = sender.send(RECORD).toCompletableFuture();
        scheduler.advance(Duration.ofSeconds(1));
        assertThat(outcome).isCompletedWithValueMatching(sent -> sent.partition() == 0);
    }

    /** Returns the number of Produce requests. */
    private AtomicInteger takeRecords(ErrorCode error) {
        AtomicInteger attempts = new AtomicInteger();
        broker.others.put(ApiKey.INIT_PRODUCER_ID, request -> new InitProducerIdResponse().setProducerId(7));
        broker.others.put(ApiKey.PRODUCE, request -> {
            attempts.incrementAndGet();
            return answer(new PartitionProduceResponse().setErrorCode(error.code()));
        });
        return attempts;
    }

    private static ProduceResponse answer(PartitionProduceResponse partition) {
        return new ProduceResponse()
                .setResponses(List.of(new TopicProduceResponse()
                        .setName(FakeBroker.TOPIC)
                        .setPartitionResponses(List.of(partition))));
    }
}
