package io.rowlock.broker.records.produce;

import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionOwner;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.record.BatchValidation.Invalid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A produce request in flight. Groups its appends by owner thread, collects their outcomes, and responds once all have
 * arrived. The event loop fills it, and any owner thread may complete an append.
 */
final class PendingProduce {

    private final ProduceResponse response = new ProduceResponse();
    private final Consumer<ProduceResponse> reply;
    private final Map<PartitionOwner, List<PartitionAppend>> appends = new LinkedHashMap<>();
    /** The number of outstanding outcomes, plus 1 until {@link #start}. */
    private final AtomicInteger missing = new AtomicInteger(1);

    PendingProduce(Consumer<ProduceResponse> reply) {
        this.reply = reply;
    }

    ProduceResponse response() {
        return response;
    }

    /** Registers one more outcome, which {@link #complete} or {@link #onRejected} delivers. */
    void expectOutcome() {
        missing.incrementAndGet();
    }

    /** Adds an append for {@link #start} to submit, and registers its outcome. */
    void add(PartitionAppend append) {
        expectOutcome();
        appends.computeIfAbsent(append.partition().owner(), owner -> new ArrayList<>())
                .add(append);
    }

    /** Submits all appends. {@code host} is the caller's executor. Nothing may be added afterwards. */
    void start(Executor host) {
        appends.forEach((owner, ofOwner) -> owner.append(ofOwner, host));
        countDown();
    }

    void complete(PartitionProduceResponse partitionResponse, AppendOutcome outcome) {
        partitionResponse
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message())
                .setBaseOffset(outcome.baseOffset())
                .setLogAppendTimeMs(outcome.logAppendTime())
                .setLogStartOffset(outcome.logStartOffset());
        countDown();
    }

    /** Counts a registered batch that was rejected with {@link #setError} before it reached its owner. */
    void onRejected() {
        countDown();
    }

    static void setError(PartitionProduceResponse partitionResponse, Invalid invalid) {
        partitionResponse
                .setErrorCode(invalid.error().code())
                .setErrorMessage(invalid.message())
                .setBaseOffset(-1)
                .setRecordErrors(invalid.recordErrors().stream()
                        .map(each -> new BatchIndexAndErrorMessage()
                                .setBatchIndex(each.batchIndex())
                                .setBatchIndexErrorMessage(each.message()))
                        .toList());
    }

    private void countDown() {
        if (missing.decrementAndGet() == 0) {
            reply.accept(response);
        }
    }
}
