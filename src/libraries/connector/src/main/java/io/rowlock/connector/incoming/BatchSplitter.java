package io.rowlock.connector.incoming;

import io.rowlock.connector.incoming.ChannelSource.LazyMessage;
import io.rowlock.connector.observability.ProcessingSpan;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.operators.multi.processors.UnicastProcessor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the halves of a failed batch again, before any later batch, until the failure belongs to one record. Only that record meets
 * the failure strategy. Thread-safe.
 *
 * <p>Each element of the stream is a turn, in which the first waiting batch is delivered. A split adds two batches and two turns.
 */
final class BatchSplitter {

    private final RecordOutcomes outcomes;
    private final Function<List<AdmittedRecord>, LazyMessage> redelivery;
    private final boolean isSerial;
    private final UnicastProcessor<LazyMessage> extraTurns = UnicastProcessor.create();
    private final Deque<LazyMessage> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> drained = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> lastOutcome = CompletableFuture.completedFuture(null);

    /**
     * @param redelivery creates a new message for records that have had one
     * @param isSerial whether a batch waits for the outcome of the previous one, because its halves must not be overtaken
     */
    BatchSplitter(RecordOutcomes outcomes, Function<List<AdmittedRecord>, LazyMessage> redelivery, boolean isSerial) {
        this.outcomes = outcomes;
        this.redelivery = redelivery;
        this.isSerial = isSerial;
    }

    /** Returns the batches, with the halves between them. */
    Multi<LazyMessage> withHalves(Multi<LazyMessage> batches) {
        return Multi.createBy()
                .merging()
                .withConcurrency(2)
                .withRequests(1)
                .streams(batches.call(this::drained).map(this::turn), extraTurns);
    }

    private synchronized Uni<Void> drained() {
        return Uni.createFrom().completionStage(drained.minimalCompletionStage());
    }

    private LazyMessage turn(@Nullable LazyMessage added) {
        return () -> Uni.createFrom()
                .completionStage(lastOutcome.minimalCompletionStage())
                .chain(() -> next(added).get());
    }

    private LazyMessage next(@Nullable LazyMessage added) {
        LazyMessage first;
        CompletableFuture<Void> emptied = null;
        synchronized (this) {
            if (added != null) {
                waiting.add(added);
            }
            first = waiting.remove();
            if (waiting.isEmpty()) {
                emptied = drained;
                drained = CompletableFuture.completedFuture(null);
            }
        }
        if (emptied != null) {
            emptied.complete(null);
        }
        return first;
    }

    /** Returns a batch's message, with a nack that splits it. */
    Message<Object> splittable(Message<Object> batch, List<AdmittedRecord> records) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        if (isSerial) {
            lastOutcome = outcome;
        }
        AtomicBoolean isDecided = new AtomicBoolean();
        BiFunction<@Nullable Throwable, Supplier<CompletionStage<Void>>, CompletionStage<Void>> decide =
                (failure, whole) -> {
                    if (isDecided.getAndSet(true)) {
                        return outcome.minimalCompletionStage();
                    }
                    ProcessingSpan.end(batch, failure);
                    CompletionStage<Void> effect = failure != null && split(records, failure)
                            ? CompletableFuture.completedStage(null)
                            : whole.get();
                    // A failure has stopped the channel, and goes to the caller.
                    return effect.whenComplete((done, stopped) -> outcome.complete(null));
                };
        return batch.withAckWithMetadata(with -> decide.apply(hiddenFailure(records), () -> batch.ack(with)))
                .withNackWithMetadata((reason, with) -> decide.apply(reason, () -> batch.nack(reason, with)));
    }

    private @Nullable Throwable hiddenFailure(List<AdmittedRecord> records) {
        return records.stream()
                .map(outcomes::hiddenFailure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Repeated timeouts are counted for only one record of a batch, so the blame of any record stands for all. */
    private boolean split(List<AdmittedRecord> records, Throwable failure) {
        if (records.size() == 1 || records.stream().noneMatch(each -> outcomes.blames(each, failure))) {
            return false;
        }
        int half = records.size() / 2;
        synchronized (this) {
            waiting.addFirst(redelivery.apply(records.subList(half, records.size())));
            waiting.addFirst(redelivery.apply(records.subList(0, half)));
            if (drained.isDone()) {
                drained = new CompletableFuture<>();
            }
        }
        extraTurns.onNext(turn(null));
        extraTurns.onNext(turn(null));
        return true;
    }
}
