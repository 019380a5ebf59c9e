package io.rowlock.broker.outbox.leader;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.metrics.TopicWriter;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Appends one batch with {@code acks=all}, unless the log has it or may have had it. The caller runs at most one at a time for each
 * batch. The result has the meaning that {@link OutboxAppendService} describes.
 */
final class ConditionalAppend {
    private static final System.Logger LOG = System.getLogger(ConditionalAppend.class.getName());
    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(10);

    private final Partition partition;
    private final PartitionView view;
    private final Clock clock;
    private final ByteBuf records;
    private final RecordBatch batch;
    private final CompletableFuture<ErrorCode> result;

    /**
     * @param view the leader's current view
     * @param records the append changes these bytes
     */
    ConditionalAppend(
            Partition partition,
            PartitionView view,
            ByteBuf records,
            Clock clock,
            CompletableFuture<ErrorCode> result) {
        this.result = result;
        this.partition = partition;
        this.view = view;
        this.clock = clock;
        this.records = records;
        this.batch = new RecordBatch(records);
    }

    void start(LogPosition position, Executor readers) {
        long from = BatchSearch.firstOffset(view.leaderLog(), position);
        if (from == view.endOffset()) {
            decide(BatchSearch.ABSENT, -1);
        } else {
            readers.execute(() -> search(from));
        }
    }

    private void search(long from) {
        BatchSearch search;
        try {
            search = BatchSearch.run(view.leaderLog(), from, batch.producerId(), batch.producerEpoch());
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot search {0} for an outbox batch: {1}", partition, e);
            result.complete(ErrorCode.KAFKA_STORAGE_ERROR);
            return;
        }
        if (search.found() || search.complete()) {
            decide(search, -1);
        } else {
            partition.activeProducers().thenAccept(producers -> decide(search, epochIn(producers)));
        }
    }

    private int epochIn(List<ActiveProducer> producers) {
        return producers.stream()
                .filter(producer -> producer.producerId() == batch.producerId())
                .mapToInt(ActiveProducer::epoch)
                .findFirst()
                .orElse(-1);
    }

    /** @param knownEpoch the producer's epoch in the producer state, which outlives deleted records; -1 if there is none */
    private void decide(BatchSearch search, int knownEpoch) {
        partition.owner().execute(partition, () -> {
            PartitionView now = partition.view();
            // Another leader may have appended the batch since the search.
            ErrorCode error = now.checkLeader(view.leaderEpoch());
            if (error != ErrorCode.NONE) {
                result.complete(error);
            } else if (search.found()) {
                result.complete(
                        search.nextOffset() <= now.highWatermark() ? ErrorCode.NONE : ErrorCode.REQUEST_TIMED_OUT);
            } else if (search.complete() || (knownEpoch >= 0 && knownEpoch < batch.producerEpoch())) {
                append();
            } else {
                result.complete(knownEpoch == batch.producerEpoch() ? ErrorCode.NONE : ErrorCode.OFFSET_OUT_OF_RANGE);
            }
        });
    }

    private void append() {
        long deadline = clock.monotonicNanos() + REPLICATION_TIMEOUT.toNanos();
        PartitionAppend append =
                new PartitionAppend(partition, records, PartitionAppend.ACKS_ALL, deadline, this::appended);
        append.setWriter(TopicWriter.OUTBOX);
        partition.owner().append(List.of(append), Runnable::run);
    }

    private void appended(AppendOutcome outcome) {
        result.complete(
                switch (outcome.error()) {
                    case NONE, NOT_ENOUGH_REPLICAS, RECORD_LIST_TOO_LARGE, INVALID_PRODUCER_EPOCH, POLICY_VIOLATION ->
                        outcome.error();
                    // Other errors can occur after the write.
                    default -> ErrorCode.REQUEST_TIMED_OUT;
                });
    }
}
