package io.rowlock.broker.records.produce;

import io.netty.buffer.ByteBuf;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.BatchValidation;
import io.rowlock.protocol.record.BatchValidation.Invalid;
import io.rowlock.protocol.record.BatchValidation.Rewritten;
import io.rowlock.protocol.record.RecordContentValidator;
import io.rowlock.protocol.record.SchemaCheck;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Decompresses and validates produced batches on worker threads, in arrival order. This is CPU-intensive, and a
 * recompressed batch needs memory beyond the request's. That memory counts against a limit until the batch is in the
 * log. Thread-safe.
 */
public final class BatchValidationPool {

    private static final System.Logger LOG = System.getLogger(BatchValidationPool.class.getName());

    /** The maximum decompressed size of a batch. Records are streamed, so this limits CPU time, not memory. */
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    private static final long REWRITTEN_BYTES_MAX = 64L << 20;

    /** How long a batch with an unknown schema waits for the registry. */
    private static final Duration SCHEMA_WAIT = Duration.ofMillis(500);

    /** A queued batch. */
    private record Work(RecordContentValidator rules, ByteBuf records, Consumer<Validated> done) {
        /** The maximum memory that it may need. */
        int bytesMax() {
            return rules.maxBatchBytes();
        }
    }

    /**
     * The result for one batch.
     *
     * @param heldBytes counts against the limit until {@link BatchValidationPool#release}
     */
    record Validated(BatchValidation result, int heldBytes) {}

    private final Executor workers;
    private final Clock clock;
    private final Scheduler scheduler;
    private final ArrayDeque<Work> queue = new ArrayDeque<>();
    private long reservedBytes;

    /** @param workers a bounded number of threads */
    public BatchValidationPool(Executor workers, Clock clock, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.workers = workers;
        this.clock = clock;
    }

    /**
     * Queues a batch for validation. Any thread.
     *
     * @param records a batch with a valid header. It must stay allocated until {@code done} is called
     * @param done called once, on a worker's thread
     */
    void validate(RecordContentValidator rules, ByteBuf records, Consumer<Validated> done) {
        SchemaCheck schemas = rules.schemas();
        enqueue(new Work(
                rules,
                records,
                schemas == null
                        ? done
                        : first -> {
                            if (first.result() instanceof Invalid invalid && invalid.lacksSchema()) {
                                // A producer registers its schema on one node, and at once sends a record to another.
                                // That node may not have loaded the schema yet.
                                Stages.limit(Stages.call(schemas::refresh), scheduler, SCHEMA_WAIT, () -> false)
                                        .whenComplete((refreshed, failure) -> enqueue(new Work(
                                                rules,
                                                records,
                                                failure == null && refreshed
                                                        ? done
                                                        : second -> done.accept(undecided(second)))));
                            } else {
                                done.accept(first);
                            }
                        }));
    }

    /** Without a refresh the schema may exist, and a producer drops a batch that gets INVALID_RECORD. It retries this error. */
    private static Validated undecided(Validated second) {
        return second.result() instanceof Invalid invalid && invalid.lacksSchema()
                ? new Validated(
                        new Invalid(
                                ErrorCode.KAFKA_STORAGE_ERROR,
                                "the schema registry's database is unavailable, and " + invalid.message()),
                        0)
                : second;
    }

    private synchronized void enqueue(Work work) {
        queue.add(work);
        startReady();
    }

    /** Releases the memory of a rewritten batch that was appended or dropped. Any thread. */
    synchronized void release(int heldBytes) {
        reservedBytes -= heldBytes;
        startReady();
    }

    /**
     * A batch above the limit runs alone. There is no deadlock: a batch that holds memory never waits for a queued one.
     */
    private synchronized void startReady() {
        for (Work first = queue.peek(); first != null && fits(first); first = queue.peek()) {
            Work work = queue.remove();
            reservedBytes += work.bytesMax();
            workers.execute(() -> run(work));
        }
    }

    private synchronized boolean fits(Work work) {
        return reservedBytes == 0 || reservedBytes + work.bytesMax() <= REWRITTEN_BYTES_MAX;
    }

    private void run(Work work) {
        BatchValidation result = result(work);
        int held = result instanceof Rewritten rewritten ? rewritten.batch().readableBytes() : 0;
        release(work.bytesMax() - held);
        work.done().accept(new Validated(result, held));
    }

    private BatchValidation result(Work work) {
        try {
            return work.rules().validate(work.records(), clock.wallMillis(), DECOMPRESSED_BYTES_MAX);
        } catch (RuntimeException | Error e) {
            // A native codec library that fails to load throws an Error. The producer must still get a response.
            LOG.log(System.Logger.Level.ERROR, "Cannot decompress and validate a produced batch", e);
            return new Invalid(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "the broker failed to validate the batch; see its log for the cause");
        }
    }
}
