package io.rowlock.cli.records;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Hands a consumer's batches to the command's thread. The next batch arrives only on request, so slow output limits the fetching. */
final class BatchQueue<T> implements Flow.Subscriber<List<T>> {

    private static final long POLL_MILLIS = 50;

    private final BlockingQueue<List<T>> batches = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile @Nullable Throwable failure;

    /** Requests one more batch. */
    void request() {
        AdminSession.await(subscription, "consume").request(1);
    }

    /** Returns an empty list if no batch arrives soon. */
    List<T> poll() {
        try {
            List<T> batch = batches.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            Throwable failed = failure;
            if (batch == null && failed != null) {
                throw AdminErrors.of(failed, "consume");
            }
            return batch == null ? List.of() : batch;
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    boolean isEmpty() {
        return batches.isEmpty() && failure == null;
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription.complete(started);
    }

    @Override
    public void onNext(List<T> batch) {
        batches.add(batch);
    }

    @Override
    public void onError(Throwable thrown) {
        failure = thrown;
    }

    @Override
    public void onComplete() {
        failure = new IllegalStateException("the consumer is closed");
    }
}
