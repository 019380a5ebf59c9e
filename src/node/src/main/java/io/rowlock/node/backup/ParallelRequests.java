package io.rowlock.node.backup;

import io.rowlock.ports.WorkerPool;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs a limited number of requests to a bucket at once, and stops at the first failure. One thread submits them. */
final class ParallelRequests implements AutoCloseable {

    /** A request may hold a chunk in memory, and a copy of it. */
    private static final long BYTES_PER_THREAD = 64 << 20;

    private static final int THREADS_MAX = 16;

    interface Request {
        void run() throws IOException;
    }

    private final int threads =
            (int) Math.max(1, Math.min(THREADS_MAX, Runtime.getRuntime().maxMemory() / BYTES_PER_THREAD));
    private final Semaphore idle = new Semaphore(threads);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final WorkerPool pool = new WorkerPool("rowlock-bucket-command", threads, failure::set);

    /** Blocks while all threads are busy. */
    void submit(Request request) throws IOException, InterruptedException {
        throwFailure();
        idle.acquire();
        pool.execute(() -> {
            try {
                request.run();
            } catch (IOException | RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            } finally {
                idle.release();
            }
        });
    }

    /** Waits for all submitted requests. */
    void await() throws IOException, InterruptedException {
        idle.acquire(threads);
        idle.release(threads);
        throwFailure();
    }

    private void throwFailure() throws IOException {
        Throwable first = failure.get();
        if (first instanceof IOException) {
            throw new IOException(first.getMessage(), first);
        }
        if (first != null) {
            throw new IllegalStateException("A request to the bucket failed unexpectedly", first);
        }
    }

    @Override
    public void close() throws InterruptedException {
        pool.close();
    }
}
