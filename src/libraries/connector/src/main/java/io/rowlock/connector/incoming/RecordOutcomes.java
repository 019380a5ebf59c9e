package io.rowlock.connector.incoming;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.commit.ChannelCommitter;
import io.rowlock.connector.commit.Redelivery;
import io.rowlock.connector.sql.PositionHandler;
import io.rowlock.connector.support.Failures;
import io.rowlock.positions.JvmExit;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Passes the acks and nacks of one consumer's records to the committer and the failure strategy. Thread-safe. */
final class RecordOutcomes {

    private static final System.Logger LOG = System.getLogger(RecordOutcomes.class.getName());

    private final ChannelSource.Shared shared;
    private final ChannelCommitter committer;
    private final @Nullable PositionHandler positions;
    private final Redelivery redelivery;
    private final Consumer consumer;
    private volatile boolean isClosing;

    /** Whether a record has failed during a stop. The ack of a later one could commit past it. */
    private volatile boolean isInterrupted;

    RecordOutcomes(
            ChannelSource.Shared shared,
            ChannelCommitter committer,
            @Nullable PositionHandler positions,
            Redelivery redelivery,
            Consumer consumer) {
        this.shared = shared;
        this.committer = committer;
        this.positions = positions;
        this.redelivery = redelivery;
        this.consumer = consumer;
    }

    /** Puts a record in process. Returns false, and drops it, if it must not be delivered any more. */
    boolean begin(AdmittedRecord admitted) {
        boolean isRepeated = admitted.metadata != null;
        committer.begin(admitted.delivery);
        if (isInterrupted
                || (isRepeated
                        ? !admitted.isCurrent()
                        : admitted.delivery.partition().isRevoked())) {
            if (isRepeated) {
                recordOutcome(admitted, null);
            }
            if (positions != null) {
                positions.forget(admitted.record);
            }
            admitted.free();
            admitted.delivery.release();
            return false;
        }
        if (!isRepeated) {
            shared.metrics().processingStarted();
        }
        return true;
    }

    /** Returns the commit handler's metadata. Call it in offset order, also for records that fail to deserialize. */
    List<Object> metadata(AdmittedRecord admitted) {
        List<Object> metadata = admitted.metadata;
        if (metadata == null) {
            metadata = positions == null
                    ? committer.metadata(admitted.record)
                    : List.of(positions.claim(admitted.delivery.partition(), admitted.record));
            admitted.metadata = metadata;
        }
        return metadata;
    }

    /** Returns why an acknowledged record has failed nevertheless, or null. */
    @Nullable
    Throwable hiddenFailure(AdmittedRecord admitted) {
        return positions == null ? null : positions.hiddenFailure(admitted.record);
    }

    /** @param onProcessed runs when the application has finished the record */
    Settlement settlement(AdmittedRecord admitted, Runnable onProcessed) {
        return new Settlement() {
            @Override
            public CompletionStage<Void> ack() {
                return RecordOutcomes.this.ack(admitted, onProcessed);
            }

            @Override
            public CompletionStage<Void> nack(Throwable reason, @Nullable Metadata metadata) {
                return fail(admitted, reason, metadata).invoke(onProcessed).subscribeAsCompletionStage();
            }
        };
    }

    CompletionStage<Void> ack(AdmittedRecord admitted, Runnable onProcessed) {
        Throwable hidden = hiddenFailure(admitted);
        if (hidden != null) {
            return fail(admitted, hidden, null).invoke(onProcessed).subscribeAsCompletionStage();
        }
        recordOutcome(admitted, null);
        if (isInterrupted) {
            admitted.delivery.release();
            return CompletableFuture.completedFuture(null);
        }
        redelivery.passed(admitted.delivery);
        if (positions != null && positions.finishIfCommitted(admitted.record)) {
            admitted.delivery.markDone();
            onProcessed.run();
            return CompletableFuture.completedFuture(null);
        }
        return committer.done(admitted.delivery, admitted.record).whenComplete((done, failure) -> {
            onProcessed.run();
            if (failure != null) {
                // The runtime requests no more messages after this, so release the partitions.
                shared.failChannel().accept(failure);
            }
        });
    }

    /** Records metrics only for the first outcome, because an application may ack or nack a message twice. */
    private void recordOutcome(AdmittedRecord admitted, @Nullable Throwable failure) {
        admitted.free();
        if (admitted.delivery.isFirstOutcome()) {
            shared.metrics().processingEnded(admitted.record, admitted.delivery.startNanos(), failure);
        }
    }

    /** Whether {@link #fail} would take the record for the cause. */
    boolean blames(AdmittedRecord admitted, Throwable reason) {
        return !isStopping() && !Failures.hasError(reason) && !redelivery.takesOver(admitted.record, reason);
    }

    boolean isStopping() {
        return isClosing || JvmExit.hasBegun();
    }

    /** Applies the failure strategy, unless a stop, an error or the database is the cause. Fails if the channel stops as a result. */
    Uni<Void> fail(AdmittedRecord admitted, Throwable reason, @Nullable Metadata metadata) {
        IncomingRecord record = admitted.record;
        recordOutcome(admitted, reason);
        if (isStopping()) {
            isInterrupted = true;
            LOG.log(
                    System.Logger.Level.INFO,
                    "Record {0} has failed while its channel stops, and will be read again: {1}",
                    record,
                    reason);
            admitted.delivery.release();
            return Uni.createFrom().voidItem();
        }
        Uni<Void> handled;
        if (Failures.hasError(reason)) {
            handled = Uni.createFrom().failure(reason);
        } else if (redelivery.takesOver(record, reason)) {
            handled = redelivery.retry(consumer, admitted.delivery, record, reason);
        } else {
            handled = Uni.createFrom()
                    .deferred(() ->
                            shared.failures().handle(record, reason, metadata == null ? Metadata.empty() : metadata))
                    .chain(() -> giveUp(admitted));
        }
        return orFailChannel(admitted, handled);
    }

    /** Like {@link #skip}, for a record that is in process. */
    Uni<Void> skipBegun(AdmittedRecord admitted) {
        recordOutcome(admitted, null);
        return skip(admitted);
    }

    /** Commits past a record that is not for this channel. Fails if the channel stops as a result. */
    Uni<Void> skip(AdmittedRecord admitted) {
        admitted.free();
        if (isInterrupted) {
            admitted.delivery.release();
            return Uni.createFrom().voidItem();
        }
        metadata(admitted);
        if (positions != null) {
            positions.skip(admitted.record);
        }
        return orFailChannel(admitted, giveUp(admitted));
    }

    private Uni<Void> giveUp(AdmittedRecord admitted) {
        return Uni.createFrom()
                .completionStage(() -> committer.failed(admitted.delivery, admitted.record))
                .invoke(() -> redelivery.passed(admitted.delivery));
    }

    private Uni<Void> orFailChannel(AdmittedRecord admitted, Uni<Void> outcome) {
        return outcome.onFailure().invoke(failure -> {
            admitted.delivery.release();
            shared.failChannel().accept(failure);
        });
    }

    void beginClose() {
        isClosing = true;
    }
}
