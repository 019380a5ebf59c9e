package io.rowlock.broker;

import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.MemoryObjectStore;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** A bucket in memory for brokers in this process, which can stall or fail. Close it after the brokers. */
public final class BucketInProcess implements ObjectStore {

    final MemoryObjectStore objects = new MemoryObjectStore();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private volatile @Nullable String failure;

    /** With a short interval and a short retention, and with blocks of a few records. */
    public BackupConfig config() {
        return config(Duration.ofSeconds(1));
    }

    public BackupConfig config(Duration retention) {
        return new BackupConfig(
                this,
                Duration.ofMillis(50),
                retention,
                List.of(),
                new BackupConfig.Sizes(512, 2_048, 1 << 20),
                new BackupConfig.Pools(threads, threads, threads));
    }

    /** Blocks all requests until {@link #recover}. */
    void stall() {
        gate = new CompletableFuture<>();
    }

    /** Fails all requests until {@link #recover}. */
    public void fail(String message) {
        failure = message;
    }

    public void recover() {
        failure = null;
        gate.complete(null);
    }

    private MemoryObjectStore admit() throws IOException {
        gate.join();
        String message = failure;
        if (message != null) {
            throw new IOException(message);
        }
        return objects;
    }

    @Override
    public void put(String key, List<byte[]> parts) throws IOException {
        admit().put(key, parts);
    }

    @Override
    public byte[] get(String key, long position, int length) throws IOException {
        return admit().get(key, position, length);
    }

    @Override
    public SortedMap<String, Long> sizes(String prefix, String after) throws IOException {
        return admit().sizes(prefix, after);
    }

    @Override
    public void delete(List<String> keys) throws IOException {
        admit().delete(keys);
    }

    @Override
    public String location() {
        return objects.location();
    }

    /** Waits for the threads, which may still write to the brokers' directories. */
    @Override
    public void close() {
        recover();
        threads.shutdown();
        Wait.until("the bucket's threads have ended", threads::isTerminated);
    }
}
