package io.rowlock.http.api.records;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Deadline;
import io.rowlock.http.api.request.Call;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The producer ids of one node, for writes that name no producer. A write borrows an id and uses its next epoch. A partition
 * therefore stores state for as many producers as the node runs writes at once, and for one more after each 32,767 writes. Thread-safe.
 */
final class ProducerPool {

    private static final System.Logger LOG = System.getLogger(ProducerPool.class.getName());
    private static final Duration ALLOCATION_PAUSE = Duration.ofSeconds(30);

    /** A produce must work while PostgreSQL hangs, so it waits only briefly for an id. */
    private static final Duration ALLOCATION_WAIT = Duration.ofSeconds(2);

    private static final String ACTION = "allocate a producer id";

    /** Each id with its last used epoch. The most recently used is first. */
    private final Deque<BatchProducer> idle = new ConcurrentLinkedDeque<>();

    private volatile Deadline nextAllocation = Deadline.after(Duration.ZERO);

    /** Requests a new producer id once, with the rights of the call's user. */
    static CompletionStage<InitProducerIdResponse> allocate(Call call) {
        return call.sendDetached(new InitProducerIdRequest().setTransactionalId(null), InitProducerIdResponse.class);
    }

    static long awaitId(CompletionStage<InitProducerIdResponse> allocation) {
        InitProducerIdResponse response = AdminSession.await(allocation, ACTION);
        AdminErrors.check(response.errorCode(), null, ACTION);
        return response.producerId();
    }

    /** @param allocator requests a new producer id */
    Loan borrow(Supplier<CompletionStage<InitProducerIdResponse>> allocator) {
        return new Loan(allocator);
    }

    /** Returns null if PostgreSQL is down or slow. An id that arrives later goes to the pool. */
    private @Nullable Long awaitIdBriefly(CompletionStage<InitProducerIdResponse> allocation) {
        InitProducerIdResponse timedOut = new InitProducerIdResponse().setErrorCode(ErrorCode.REQUEST_TIMED_OUT.code());
        try {
            return awaitId(allocation
                    .toCompletableFuture()
                    .copy()
                    .completeOnTimeout(timedOut, ALLOCATION_WAIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "For up to {0} s, an HTTP produce that finds no idle producer id is not retried after an unknown outcome. {1}",
                    ALLOCATION_PAUSE.toSeconds(),
                    e.getMessage());
            nextAllocation = Deadline.after(ALLOCATION_PAUSE);
            allocation.thenAccept(late -> {
                if (late.errorCode() == ErrorCode.NONE.code()) {
                    idle.addLast(new BatchProducer(late.producerId(), (short) -1));
                    nextAllocation = Deadline.after(Duration.ZERO);
                }
            });
            return null;
        }
    }

    /** One write's use of the pool, for one thread. */
    final class Loan implements AutoCloseable {

        private final Supplier<CompletionStage<InitProducerIdResponse>> allocator;
        private @Nullable BatchProducer last = idle.pollFirst();

        private Loan(Supplier<CompletionStage<InitProducerIdResponse>> allocator) {
            this.allocator = allocator;
        }

        /** Returns an unused epoch, or {@link BatchProducer#NONE} if a new id is needed while PostgreSQL is down. */
        BatchProducer next() {
            if (last != null && last.epoch() < BatchProducer.EPOCH_MAX) {
                last = new BatchProducer(last.id(), (short) (last.epoch() + 1));
                return last;
            }
            Long id = nextAllocation.hasPassed() ? awaitIdBriefly(Stages.call(allocator)) : null;
            if (id == null) {
                return BatchProducer.NONE;
            }
            last = new BatchProducer(id, (short) 0);
            return last;
        }

        /** Gives up the id, because another client has written with it. */
        void discard() {
            last = null;
        }

        @Override
        public void close() {
            if (last != null && last.epoch() < BatchProducer.EPOCH_MAX) {
                idle.addFirst(last);
            }
        }
    }
}
