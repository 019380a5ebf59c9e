package io.rowlock.broker.backup.download;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.download.DamagedReadsFile.Damage;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.log.ReadResult;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves evicted records from the {@link BlockCache}, and fills it in the background. Thread-safe. */
final class EvictedReads {

    private static final System.Logger LOG = System.getLogger(EvictedReads.class.getName());
    private static final Duration FAILURE_DELAY = Duration.ofMillis(500);
    private static final Duration UPKEEP_INTERVAL = Duration.ofSeconds(20);

    /** One partition's readers leave threads for the others. */
    private static final int DOWNLOADS_PER_PARTITION = 4;

    /** Only a read shows that reads work again, and none may follow. */
    private static final Duration FAILURE_REPORTED_FOR = Duration.ofMinutes(1);

    private record Position(PartitionId partition, long offset) {}

    private final BucketContext node;
    private final BlockCache cache;
    private final Function<PartitionId, PartitionIndex> indexes;
    private final BlockLoader loader;
    private final DamagedReadsFile file;
    private final OutageLogger outage;
    private volatile long failedAtNanos;

    /** The content of the file, or null until it is read. Guarded by the file. */
    private @Nullable Map<PartitionId, Damage> saved;

    // Guarded by this object's lock.
    private final Map<PartitionId, Map<Long, CompletionStage<Void>>> downloads = new HashMap<>();
    private final Set<Position> failed = new HashSet<>();
    private final Map<PartitionId, Damage> damaged = new LinkedHashMap<>();

    EvictedReads(
            BucketContext node,
            BlockCache cache,
            DamagedReadsFile file,
            Function<PartitionId, PartitionIndex> indexes) {
        this.file = file;
        this.indexes = indexes;
        this.node = node;
        this.cache = cache;
        this.loader = new BlockLoader(node, cache);
        this.outage = new OutageLogger(node.clock(), LOG, "Reading evicted records");
    }

    /** Frees what idle readers have left, from now on. */
    void start() {
        upkeep(() -> {
                    cache.prepare();
                    cache.dropIdle();
                    synchronized (this) {
                        failed.clear();
                        retryDamaged();
                    }
                    saveDamaged();
                })
                .thenCompose(done -> node.pause(UPKEEP_INTERVAL))
                .thenRun(this::start);
    }

    private interface DiskWork {
        void run() throws IOException;
    }

    /** Logs a failure, because the next upkeep repeats the work. */
    private CompletionStage<Boolean> upkeep(DiskWork work) {
        return node.run(node.config().pools().downloads(), () -> {
                    work.run();
                    return true;
                })
                .exceptionally(failure -> {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Cannot maintain the cache of evicted records: {0}",
                            OutageLogger.reason(failure));
                    return false;
                });
    }

    /** Keeps the damage across a restart. The first call adds what an earlier process has found. Blocks on the disk. */
    private void saveDamaged() throws IOException {
        synchronized (file) {
            Map<PartitionId, Damage> earlier = saved == null ? file.read() : Map.of();
            Map<PartitionId, Damage> before = saved == null ? earlier : saved;
            Map<PartitionId, Damage> now;
            synchronized (this) {
                earlier.forEach(damaged::putIfAbsent);
                now = new LinkedHashMap<>(damaged);
            }
            saved = before;
            if (!now.equals(before)) {
                file.write(now);
                saved = now;
            }
        }
    }

    /** A damaged object stays a problem until it is repaired or trimmed, although its readers have given up. */
    private void retryDamaged() {
        new LinkedHashMap<>(damaged).forEach((partition, damage) -> {
            PartitionIndex index = indexes.apply(partition);
            if (index.start() <= damage.offset() && damage.offset() < index.recordsEnd()) {
                download(partition, index, damage.offset());
            } else {
                damaged.remove(partition);
            }
        });
    }

    synchronized void report(AlertSink alerts) {
        damaged.values().forEach(damage -> alerts.report(AlertKind.BUCKET_FAILING, "", damage.message()));
        if (node.clock().monotonicNanos() - failedAtNanos < FAILURE_REPORTED_FOR.toNanos()) {
            alerts.report(AlertKind.BUCKET_FAILING, outage);
        }
    }

    /** @param offset one that the index has */
    PartitionRead read(
            PartitionId partition,
            PartitionIndex index,
            long offset,
            long localStart,
            int maxBytes,
            boolean atLeastOneBatch,
            boolean committed) {
        CachedBlock block = cache.find(partition, offset);
        ReadResult.FetchSlice slice = null;
        try {
            slice = block != null && block.belongsTo(index)
                    ? block.read(offset, localStart, maxBytes, atLeastOneBatch, committed)
                    : null;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot read a cached block, and downloading it again: {0}",
                    e.getMessage());
        }
        if (block == null || slice == null) {
            Optional.ofNullable(block).ifPresent(cache::remove);
            return await(partition, index, offset);
        }
        for (long next : cache.hasRoomToReadAhead() ? block.following : List.<Long>of()) {
            if (next < Math.min(localStart, index.recordsEnd()) && cache.find(partition, next) == null) {
                readAhead(partition, index, next);
            }
        }
        return new PartitionRead.Found(slice);
    }

    /** Each failed download gives one reader an error, and the next read tries again. */
    private synchronized PartitionRead await(PartitionId partition, PartitionIndex index, long offset) {
        return failed.remove(new Position(partition, offset))
                ? new PartitionRead.Unavailable()
                : new PartitionRead.Pending(download(partition, index, offset));
    }

    private synchronized void readAhead(PartitionId partition, PartitionIndex index, long offset) {
        if (downloads.getOrDefault(partition, Map.of()).size() < DOWNLOADS_PER_PARTITION - 1
                && !failed.contains(new Position(partition, offset))) {
            download(partition, index, offset);
        }
    }

    private CompletionStage<Void> download(PartitionId partition, PartitionIndex index, long offset) {
        Map<Long, CompletionStage<Void>> running = downloads.computeIfAbsent(partition, id -> new LinkedHashMap<>());
        if (running.containsKey(offset) || running.size() >= DOWNLOADS_PER_PARTITION) {
            return running.getOrDefault(offset, running.values().iterator().next());
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        running.put(offset, done);
        node.run(node.config().pools().downloads(), () -> {
                    loader.load(partition, index, offset);
                    return true;
                })
                .exceptionallyCompose(failure -> {
                    synchronized (this) {
                        outage.failed(failure);
                        if (Stages.cause(failure) instanceof DamagedObjectException) {
                            damaged.putIfAbsent(partition, new Damage(offset, String.valueOf(outage.current())));
                        }
                        failedAtNanos = node.clock().monotonicNanos();
                    }
                    if (Stages.cause(failure) instanceof DamagedObjectException) {
                        upkeep(this::saveDamaged);
                    }
                    return node.pause(FAILURE_DELAY).thenApply(over -> false);
                })
                .thenAccept(loaded -> {
                    onDownloadEnded(new Position(partition, offset), loaded);
                    done.complete(null);
                });
        return done;
    }

    private synchronized void onDownloadEnded(Position position, boolean loaded) {
        downloads.computeIfPresent(position.partition(), (id, running) -> {
            running.remove(position.offset());
            return running.isEmpty() ? null : running;
        });
        if (loaded) {
            outage.succeeded();
            damaged.computeIfPresent(
                    position.partition(), (id, damage) -> damage.offset() == position.offset() ? null : damage);
        } else {
            failed.add(position);
        }
    }
}
