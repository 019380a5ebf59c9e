package io.rowlock.broker.backup.download;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.LogEnvironment;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A bounded set of downloaded blocks in the data directory. The least recently used block goes first. Thread-safe. */
final class BlockCache {

    private static final System.Logger LOG = System.getLogger(BlockCache.class.getName());
    private static final String DIRECTORY = "bucket-cache";
    private static final long IDLE_NANOS_MAX = Duration.ofMinutes(1).toNanos();
    private static final int DISK_SHARE_DIVISOR = 20;

    /** Bounds the memory if blocks are small. */
    private static final int BLOCKS_MAX = 4_096;

    private final LogEnvironment environment;
    private final Path directory;
    private final AtomicLong files = new AtomicLong();

    // Guarded by this object's lock.
    private final Map<PartitionId, NavigableMap<Long, CachedBlock>> byEnd = new HashMap<>();
    private final Map<CachedBlock, Long> usedAtNanos = new LinkedHashMap<>();
    private long bytesMax;
    private long bytes;
    private boolean prepared;

    BlockCache(LogEnvironment environment, Path dataDirectory, long bytesMax) {
        this.environment = environment;
        this.directory = dataDirectory.resolve(DIRECTORY);
        this.bytesMax = bytesMax;
    }

    /** Removes the files of an earlier process, which were never synced. Blocks. */
    synchronized void prepare() throws IOException {
        if (!prepared) {
            Disk disk = environment.disk();
            disk.createDirectories(directory);
            for (String name : disk.list(directory)) {
                disk.deleteIfExists(directory.resolve(name));
            }
            bytesMax = Math.min(bytesMax, disk.totalBytes(directory) / DISK_SHARE_DIVISOR);
            prepared = true;
        }
    }

    /** The block that serves the offset, or null. */
    synchronized @Nullable CachedBlock find(PartitionId partition, long offset) {
        NavigableMap<Long, CachedBlock> blocks = byEnd.get(partition);
        Map.Entry<Long, CachedBlock> found = blocks == null ? null : blocks.higherEntry(offset);
        if (found == null || found.getValue().start > offset) {
            return null;
        }
        usedAtNanos.remove(found.getValue());
        usedAtNanos.put(found.getValue(), environment.clock().monotonicNanos());
        return found.getValue();
    }

    /** Whether blocks that nobody has requested yet would stay until they are. */
    synchronized boolean hasRoomToReadAhead() {
        // The cache must hold five blocks of the average size for each partition that is being read.
        return (long) byEnd.size() * bytes / Math.max(1, usedAtNanos.size()) * 5 <= bytesMax;
    }

    /** Blocks on the disk. */
    void add(PartitionId partition, long start, ByteBuf batches, ChunkFooter footer, List<Long> following)
            throws IOException {
        prepare();
        Path path = directory.resolve(Long.toString(files.incrementAndGet()));
        CachedBlock block;
        try {
            block = new CachedBlock(environment, path, partition, start, batches, footer, following);
        } catch (IOException e) {
            drop(used -> true);
            environment.disk().deleteIfExists(path);
            throw e;
        }
        CachedBlock replaced;
        synchronized (this) {
            replaced = byEnd.computeIfAbsent(partition, id -> new TreeMap<>()).put(block.end, block);
            usedAtNanos.put(block, environment.clock().monotonicNanos());
            bytes += block.size;
        }
        if (replaced != null) {
            remove(replaced);
        }
        drop(used -> (bytes > bytesMax || usedAtNanos.size() > BLOCKS_MAX) && usedAtNanos.size() > 1);
    }

    /** Blocks on the disk. */
    void dropIdle() {
        drop(used -> environment.clock().monotonicNanos() - used > IDLE_NANOS_MAX);
    }

    /** Returns the files that it had. Blocks on the disk. */
    List<Path> dropAll() throws IOException {
        prepare();
        List<String> names = environment.disk().list(directory);
        drop(used -> true);
        return names.stream().map(directory::resolve).toList();
    }

    /** Removes the least recently used block while the test holds for its time. */
    private void drop(Predicate<Long> test) {
        while (true) {
            CachedBlock oldest;
            synchronized (this) {
                oldest = usedAtNanos.entrySet().stream()
                        .findFirst()
                        .filter(each -> test.test(each.getValue()))
                        .map(Map.Entry::getKey)
                        .orElse(null);
            }
            if (oldest == null) {
                return;
            }
            remove(oldest);
        }
    }

    /** Blocks on the disk. */
    void remove(CachedBlock block) {
        synchronized (this) {
            if (usedAtNanos.remove(block) == null) {
                return;
            }
            bytes -= block.size;
            byEnd.computeIfPresent(block.partition, (id, blocks) -> {
                blocks.remove(block.end, block);
                return blocks.isEmpty() ? null : blocks;
            });
        }
        try {
            block.delete(environment.disk());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot delete a file in {0}: {1}. The next start removes it.",
                    directory,
                    e.getMessage());
        }
    }
}
