package io.rowlock.client.internal.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RefusedException;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.BrokerGoneException;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When a batch fails, the producer must know whether it may have been written. The broker would take the next batch
 * with the same sequence for a duplicate.
 */
class ProduceResponseHandlerTest {

    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final SimRandom random = new SimRandom(1);
    private final ClientLoop loop = new ClientLoop(Runnable::run, Runnable::run, scheduler, clock, random);
    private final ClientConfig config = ClientConfig.of("broker:9092");
    private final ConnectionPool connections =
            new ConnectionPool(config, (host, port, limit) -> new CompletableFuture<>(), loop);
    private final ClientMetadata cluster = new ClientMetadata(config, connections, loop);
    private final ProduceResponseHandler outcomes = new ProduceResponseHandler(
            ProducerConfig.defaults(),
            config,
            cluster,
            loop,
            new ProducerIdManager(config, cluster, loop, () -> {}),
            records -> {},
            pause -> {});

    @ParameterizedTest
    @CsvSource({
        "NOT_LEADER_OR_FOLLOWER, true", // a leader that is deposed refuses what it has written, too
        "REQUEST_TIMED_OUT, true",
        "UNKNOWN_SERVER_ERROR, true",
        "POLICY_VIOLATION, true",
        "INVALID_REQUEST, true",
        "MESSAGE_TOO_LARGE, false",
        "TOPIC_AUTHORIZATION_FAILED, false"
    })
    void aBatchThatWasRefusedMayBeWritten(ErrorCode error, boolean mayBeWritten) {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        queue.add(new PendingRecord(OutgoingRecord.of("t", null, new byte[1]), clock.wallMillis(), loop.now()));
        ProducerBatch batch = queue.startAttempt(new ProducerIdAndEpoch(7, (short) 0));
        answer(queue, batch, new PartitionProduceResponse().setErrorCode(error.code()));
        assertThat(queue.isEmpty()).isTrue();
        assertThat(batch.mayBeWritten()).isEqualTo(mayBeWritten);
    }

    private void answer(PartitionQueue queue, ProducerBatch batch, PartitionProduceResponse answer) {
        ProduceRequestBatches call = new ProduceRequestBatches();
        call.add(queue, batch);
        outcomes.handleResponse(
                call,
                new ProduceResponse()
                        .setResponses(List.of(new TopicProduceResponse()
                                .setName("t")
                                .setPartitionResponses(List.of(answer.setIndex(0))))));
    }

    /** The broker names the invalid record, and has written none (KIP-467). */
    @ParameterizedTest
    @EnumSource(names = {"INVALID_RECORD", "INVALID_TIMESTAMP"})
    void onlyTheInvalidRecordFails(ErrorCode error) {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        PendingRecord good = pending(Duration.ofSeconds(100));
        PendingRecord bad = pending(Duration.ofSeconds(100));
        queue.add(good);
        queue.add(bad);
        answer(
                queue,
                queue.startAttempt(new ProducerIdAndEpoch(7, (short) 0)),
                new PartitionProduceResponse()
                        .setErrorCode(error.code())
                        .setRecordErrors(List.of(new BatchIndexAndErrorMessage().setBatchIndex(1))));
        assertThat(bad.result())
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .satisfies(
                        why -> assertThat(((RefusedException) why).errorCode()).isEqualTo(error));
        assertThat(good.result()).isNotDone();
        assertThat(queue.startAttempt(null).records()).containsExactly(good);
    }

    /** A record can become too old between an attempt that was written and the next one. */
    @Test
    void theOthersMayBeWrittenIfTheirBatchMayBe() {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        queue.add(pending(Duration.ofSeconds(100)));
        queue.add(pending(Duration.ofSeconds(100)));
        ProducerBatch batch = queue.startAttempt(new ProducerIdAndEpoch(7, (short) 0));
        batch.markOutcomeUnknown();
        answer(
                queue,
                batch,
                new PartitionProduceResponse()
                        .setErrorCode(ErrorCode.INVALID_TIMESTAMP.code())
                        .setRecordErrors(List.of(new BatchIndexAndErrorMessage().setBatchIndex(0))));
        assertThat(queue.startAttempt(null).mayBeWritten()).isTrue();
    }

    /**
     * A broker that has the batch rejects any other with its first sequence. Another sequence would duplicate the
     * records.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchThatIsTooLargeAndMayBeWrittenIsTriedInHalvesUnderItsSequence(boolean isWritten) {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        List<PendingRecord> records =
                Stream.generate(() -> pending(Duration.ofSeconds(100))).limit(4).toList();
        records.forEach(queue::add);
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(7, (short) 0);
        ProducerBatch batch = queue.startAttempt(producer);
        batch.markOutcomeUnknown();
        answer(queue, batch, new PartitionProduceResponse().setErrorCode(ErrorCode.MESSAGE_TOO_LARGE.code()));

        ProducerIdAndEpoch later = new ProducerIdAndEpoch(8, (short) 0);
        ProducerBatch half = queue.startAttempt(later);
        assertThat(half.records()).isEqualTo(records.subList(0, 2));
        assertThat(half.producer()).isEqualTo(producer);
        ErrorCode error = isWritten ? ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER : ErrorCode.NONE;
        answer(queue, half, new PartitionProduceResponse().setErrorCode(error.code()));

        if (isWritten) {
            assertThat(queue.isEmpty()).isTrue();
            assertThat(records).allSatisfy(record -> assertThat(record.result()).isCompletedExceptionally());
        } else {
            assertThat(queue.startAttempt(later).records()).isEqualTo(records.subList(2, 4));
        }
    }

    /**
     * The held-back records reuse the sequence, in a batch shorter than every attempt that may have been written. A
     * broker would take a batch of equal length for a duplicate, and drop its records.
     */
    @ParameterizedTest
    @CsvSource({
        "MESSAGE_TOO_LARGE, 4, 3",
        "INVALID_TIMESTAMP, 4, 3",
        "MESSAGE_TOO_LARGE, 2, 1",
        "MESSAGE_TOO_LARGE, 1, 0"
    })
    void aRecordThatNoBrokerTakesFailsAlone(ErrorCode error, int fewestUnknown, int followers) {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        List<PendingRecord> records =
                Stream.generate(() -> pending(Duration.ofSeconds(100))).limit(4).toList();
        records.forEach(queue::add);
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(7, (short) 0);
        for (int size = 4; size >= 1; size /= 2) {
            ProducerBatch batch = queue.startAttempt(producer);
            assertThat(batch.records()).isEqualTo(records.subList(0, size));
            if (size >= fewestUnknown) {
                batch.markOutcomeUnknown();
            }
            ErrorCode refusal = size == 1 ? error : ErrorCode.MESSAGE_TOO_LARGE;
            answer(queue, batch, new PartitionProduceResponse().setErrorCode(refusal.code()));
        }

        assertThat(records.get(0).result()).isCompletedExceptionally();
        if (followers == 0) {
            assertThat(queue.isEmpty()).isTrue();
            assertThat(records).allSatisfy(record -> assertThat(record.result()).isCompletedExceptionally());
        } else {
            ProducerBatch next = queue.startAttempt(new ProducerIdAndEpoch(8, (short) 0));
            assertThat(next.producer()).isEqualTo(producer);
            assertThat(next.records()).isEqualTo(records.subList(1, 1 + followers));
            assertThat(records.subList(1, 4))
                    .allSatisfy(record -> assertThat(record.result()).isNotDone());
        }
    }

    /** One batch may hold the records of 2 minutes without a leader. */
    @Test
    void eachRecordOfABatchHasItsOwnDeadline() {
        PartitionQueue queue = new PartitionQueue("t", 0, 1_000, loop.now());
        PendingRecord early = pending(Duration.ofSeconds(100));
        PendingRecord later = pending(Duration.ofSeconds(200));
        queue.add(early);
        queue.add(later);
        ProduceRequestBatches call = new ProduceRequestBatches();
        call.add(queue, queue.startAttempt(null));

        scheduler.advance(Duration.ofSeconds(150));
        outcomes.checkDeadline(queue, loop.now());
        assertThat(early.result()).isCompletedExceptionally();
        assertThat(later.result()).isNotDone();

        outcomes.handleFailure(call, new BrokerGoneException("node 1"));
        outcomes.checkDeadline(queue, loop.now());
        assertThat(later.result()).isNotDone();

        scheduler.advance(Duration.ofSeconds(50));
        outcomes.checkDeadline(queue, loop.now());
        assertThat(later.result()).isCompletedExceptionally();
        assertThat(queue.isEmpty()).isTrue();
    }

    private PendingRecord pending(Duration time) {
        return new PendingRecord(
                OutgoingRecord.of("t", null, new byte[1]), clock.wallMillis(), loop.now() + time.toNanos());
    }
}
