package io.rowlock.connector.serde;

import io.rowlock.connector.SerializationException;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.ports.WorkerPool;
import io.rowlock.positions.Positions;
import io.rowlock.positions.RegistryOutages;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Owns the application's serializers or deserializers of one channel, and runs them on one thread. They may block, for example on a
 * schema registry. The thread is not from Vert.x's worker pool, because {@code @Blocking} methods that wait for a send could fill that
 * pool. Thread-safe.
 */
public final class SerdeWorker {

    private static final System.Logger LOG = System.getLogger(SerdeWorker.class.getName());

    /** How long closing waits for an interrupted serde. */
    private static final Duration INTERRUPT_LIMIT = Duration.ofSeconds(2);

    private final String channel;
    private final WorkerPool pool;
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final List<Object> serdes = new CopyOnWriteArrayList<>();
    private volatile @Nullable Thread thread;
    private volatile boolean isClosed;
    private final CountDownLatch closing = new CountDownLatch(1);

    public SerdeWorker(String channel) {
        this.channel = channel;
        pool = new WorkerPool("rowlock-serde-" + channel, 1, failure -> warn("a serde task failed", failure));
    }

    /**
     * Creates a serde or a partitioner of the application, which {@link #close} closes.
     *
     * @throws IllegalArgumentException if the class is missing or cannot be instantiated
     */
    public Object instantiate(String className) {
        Object serde = UserClasses.instantiate(className);
        serdes.add(serde);
        return serde;
    }

    /** Whether the channel has a serde of the application. The built-in formats never block. */
    boolean isNeeded() {
        return !serdes.isEmpty();
    }

    /**
     * Runs a task and subscribes to its result: on the worker thread if one is needed, otherwise on the subscribing thread. Tasks run
     * in the order of subscription. The caller bounds their number.
     */
    public <T> Uni<T> run(Supplier<Uni<? extends T>> task) {
        Uni<T> result = Uni.createFrom().deferred(task);
        return isNeeded() ? result.runSubscriptionOn(this::execute) : result;
    }

    private void execute(Runnable task) {
        pool.execute(() -> {
            Thread current = Thread.currentThread();
            current.setContextClassLoader(loader);
            thread = current;
            task.run();
        });
    }

    /**
     * Repeats a deserializer's call while its schema registry is unavailable, because no record is at fault for that. Call it on the worker
     * thread. If the channel closes meanwhile, it throws, and {@link #isClosed} is true.
     */
    @Nullable
    Object awaitRegistry(Supplier<@Nullable Object> call) {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (!RegistryOutages.isOutage(e)) {
                    throw e;
                }
                warn("attempt " + attempt + " of a deserializer failed. Records wait for the schema registry", e);
                if (closesWithin(Positions.backoffMillis(attempt))) {
                    isClosed = true;
                    throw e;
                }
            }
        }
    }

    private boolean closesWithin(long millis) {
        try {
            return closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Whether the serdes may no longer be called. */
    boolean isClosed() {
        return isClosed;
    }

    /** @throws SerializationException if the serdes may no longer be called */
    public void checkOpen() {
        if (isClosed) {
            throw ApiAccess.get()
                    .serializationException(
                            "channel " + channel + " was closed before the record was serialized or deserialized",
                            null);
        }
    }

    /** Lets queued tasks finish, then closes the serdes. After {@code limit}, interrupts the current task and fails the others. */
    public Uni<Void> close(Duration limit) {
        if (!isNeeded()) {
            return Uni.createFrom().voidItem();
        }
        return Uni.createFrom().completionStage(() -> {
            closing.countDown();
            CompletableFuture<Void> closed = new CompletableFuture<>();
            execute(() -> {
                isClosed = true;
                serdes.forEach(this::closeSerde);
                closed.complete(null);
            });
            return within(closed, limit)
                    .exceptionallyCompose(timeout -> {
                        interrupt();
                        return within(closed, INTERRUPT_LIMIT);
                    })
                    .exceptionally(timeout -> {
                        warn("a serde is still blocked, and was not closed", null);
                        return null;
                    });
        });
    }

    private static CompletableFuture<Void> within(CompletableFuture<Void> future, Duration limit) {
        return future.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void interrupt() {
        isClosed = true;
        Thread current = thread;
        if (current != null) {
            current.interrupt();
        }
    }

    private void closeSerde(Object serde) {
        if (serde instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception | LinkageError e) {
                warn("closing " + serde.getClass().getName() + " failed", e);
            }
        }
    }

    private void warn(String what, @Nullable Throwable cause) {
        LOG.log(System.Logger.Level.WARNING, "Channel " + channel + ": " + what, cause);
    }
}
