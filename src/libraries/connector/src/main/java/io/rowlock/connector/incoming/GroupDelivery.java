package io.rowlock.connector.incoming;

import io.rowlock.connector.sql.RecordGroup;
import io.rowlock.positions.GroupLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * One delivery of a record whose transaction the next records of its partition may join. They stay queued until it has committed. If it
 * fails after one has joined, no record is blamed, and the first is delivered again. Thread-safe.
 */
final class GroupDelivery implements Settlement {

    private static final System.Logger LOG = System.getLogger(GroupDelivery.class.getName());

    private final RecordOutcomes outcomes;
    private final GroupLimit limit;
    private final AdmittedRecord first;
    private final List<AdmittedRecord> following;
    private final Function<AdmittedRecord, Message<?>> messages;
    private final IntConsumer onProcessed;
    private final RecordGroup group;
    private final AtomicBoolean isDecided = new AtomicBoolean();

    /** How many of the following records are in process. Guarded by this. */
    private int begun;

    /** @param onProcessed receives the number of records that are finished */
    GroupDelivery(
            RecordOutcomes outcomes,
            GroupLimit limit,
            List<AdmittedRecord> records,
            Function<AdmittedRecord, Message<?>> messages,
            IntConsumer onProcessed) {
        this.outcomes = outcomes;
        this.limit = limit;
        this.first = records.get(0);
        this.following = records.subList(1, records.size());
        this.messages = messages;
        this.onProcessed = onProcessed;
        this.group = new RecordGroup(limit, this::next);
    }

    @Override
    public List<Object> metadata() {
        return List.of(group);
    }

    private synchronized @Nullable Message<?> next() {
        if (begun == following.size() || outcomes.isStopping() || !outcomes.begin(following.get(begun))) {
            return null;
        }
        AdmittedRecord admitted = following.get(begun++);
        try {
            return messages.apply(admitted);
        } catch (RuntimeException e) {
            // The failure strategy gets it when the record is delivered by itself.
            LOG.log(System.Logger.Level.DEBUG, () -> "Cannot read " + admitted.record + ", so it joins no group", e);
            return null;
        }
    }

    @Override
    public CompletionStage<Void> ack() {
        Throwable hidden = outcomes.hiddenFailure(first);
        if (hidden != null) {
            return nack(hidden, null);
        }
        limit.onCommit(1 + group.joined());
        return settle(null, () -> outcomes.ack(first, () -> {}));
    }

    @Override
    public CompletionStage<Void> nack(Throwable reason, @Nullable Metadata metadata) {
        return settle(reason, () -> outcomes.fail(first, reason, metadata).subscribeAsCompletionStage());
    }

    private CompletionStage<Void> settle(@Nullable Throwable failure, Supplier<CompletionStage<Void>> firstOutcome) {
        if (isDecided.getAndSet(true)) {
            return CompletableFuture.completedFuture(null);
        }
        int committed = group.isCommitted() ? group.joined() : 0;
        synchronized (this) {
            following.subList(committed, begun).forEach(queued -> queued.delivery.release());
        }
        if (failure != null && committed < group.joined() && !outcomes.isStopping()) {
            first.groupSizeMax = group.onFailure(failure);
            first.delivery.release();
            onProcessed.accept(0);
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Void>> all = new ArrayList<>();
        all.add(firstOutcome.get().toCompletableFuture());
        following
                .subList(0, committed)
                .forEach(each -> all.add(outcomes.ack(each, () -> {}).toCompletableFuture()));
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .thenRun(() -> onProcessed.accept(all.size()));
    }
}
