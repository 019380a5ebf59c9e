package io.rowlock.client;

import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.transaction.TransactionManager;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes records and consumer offsets in transactions, one transaction at a time. Thread-safe and non-blocking. Results
 * are emitted on the client's event loop.
 */
public final class TransactionalProducer {

    private final TransactionManager manager;
    private final ClientLoop loop;

    TransactionalProducer(TransactionManager manager, ClientLoop loop) {
        this.manager = manager;
        this.loop = loop;
    }

    /**
     * Fences earlier producers with the same transactional id, and ends the transaction that they left open. Also completes
     * this producer's unconfirmed commit or abort.
     *
     * <p>{@link #begin} does this too. Call it at the start if consumers wait for the offsets of such a transaction. It may be
     * called again after any failure except a {@link ProducerFencedException}.
     */
    public Uni<Void> init() {
        return Uni.createFrom().completionStage(() -> loop.call(manager::init));
    }

    /**
     * Begins a transaction, which the caller must commit or abort. Fails like {@link #init}, and with an
     * {@link IllegalStateException} while another transaction is open.
     */
    public Uni<Transaction> begin() {
        return Uni.createFrom().deferred(() -> {
            AtomicBoolean isDelivered = new AtomicBoolean();
            return Uni.createFrom()
                    .<Transaction>emitter(result -> ClientLoop.whenDone(loop.call(manager::begin), (state, failure) -> {
                        if (failure != null) {
                            result.fail(failure);
                            return;
                        }
                        result.complete(new Transaction(state, loop));
                        if (!isDelivered.get()) {
                            // The subscriber has cancelled, and the transaction would stay open.
                            loop.call(state::abort);
                        }
                    }))
                    .invoke(() -> isDelivered.set(true));
        });
    }

    /**
     * Runs {@code work} in a transaction, on the client's event loop. Commits when its {@link Uni} emits an item. Aborts when it
     * fails, or when the subscriber cancels before that item.
     *
     * @return the item of {@code work} after the commit. Fails like {@link #begin} and {@link Transaction#commit}, or with the
     *     failure of {@code work}. A {@link ProducerFencedException} takes precedence
     */
    public <R extends @Nullable Object> Uni<R> withTransaction(Function<Transaction, Uni<R>> work) {
        return begin().chain(transaction -> Uni.createFrom()
                .<R>deferred(() -> work.apply(transaction))
                .onCancellation()
                .call(transaction::abort)
                .onFailure()
                .recoverWithUni(failure -> abortAfter(transaction, failure))
                .call(transaction::commit));
    }

    private static <R> Uni<R> abortAfter(Transaction transaction, Throwable failure) {
        return transaction.abort().onItemOrFailure().transformToUni((done, abortFailure) -> {
            if (abortFailure instanceof ProducerFencedException) {
                return Uni.createFrom().failure(abortFailure);
            }
            if (abortFailure != null && abortFailure != failure) {
                failure.addSuppressed(abortFailure);
            }
            return Uni.createFrom().failure(failure);
        });
    }

    /**
     * Aborts an open transaction, waits for a commit in progress, and rejects further transactions. Completes after
     * {@code limit} at the latest.
     */
    public Uni<Void> close(Duration limit) {
        return Uni.createFrom().completionStage(() -> loop.call(() -> manager.close(limit)));
    }
}
