package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.ports.Disk;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link MetadataSnapshot} in the data directory whenever it changes. Writes run in the background, so no metadata
 * change waits for one. A pause after each write merges bursts of changes and limits the writes to about 1 MB/s. Thread-safe.
 */
public final class SnapshotWriter implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(SnapshotWriter.class.getName());

    private static final int BYTES_PER_MILLISECOND = 1_000;
    private static final int MIN_PAUSE_MILLIS = 50;
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

    private final Disk disk;
    private final Path file;
    private final LastSeenMetadataFile seen;
    private final Scheduler scheduler;
    private final Executor worker;
    private final AtomicReference<@Nullable MetadataImage> unwritten = new AtomicReference<>();
    /** Set during a write and the pause after it. */
    private final AtomicBoolean busy = new AtomicBoolean();

    private boolean failing;
    private boolean closed;

    /** @param worker runs the writes, which block */
    public SnapshotWriter(Disk disk, Path directory, LastSeenMetadataFile seen, Scheduler scheduler, Executor worker) {
        this.disk = disk;
        this.file = directory.resolve(MetadataSnapshot.FILE);
        this.seen = seen;
        this.scheduler = scheduler;
        this.worker = worker;
    }

    @Override
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (MetadataSnapshot.isOutdatedBy(previous, delta)) {
            unwritten.set(next);
            writeSoon();
        }
    }

    private void writeSoon() {
        if (unwritten.get() != null && busy.compareAndSet(false, true)) {
            worker.execute(this::writeAndPause);
        }
    }

    private synchronized void writeAndPause() {
        if (!closed) {
            scheduler.schedule(write(), () -> {
                busy.set(false);
                writeSoon();
            });
        }
    }

    /** Returns the pause before the next write. */
    private Duration write() {
        MetadataImage image = unwritten.getAndSet(null);
        if (image == null) {
            return Duration.ZERO;
        }
        byte[] content = MetadataSnapshot.encode(image);
        try {
            disk.replacePrivate(file, content);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot write {0}: {1}. Until a retry succeeds, a rebuild of the database cannot take topic"
                                + " settings from this node.",
                        file,
                        e.toString());
            }
            failing = true;
            unwritten.compareAndSet(null, image);
        }
        seen.setSnapshotMaintained(!failing);
        return failing
                ? RETRY_PAUSE
                : Duration.ofMillis(Math.max(MIN_PAUSE_MILLIS, content.length / BYTES_PER_MILLISECOND));
    }

    /** Writes the last change, if one is waiting, and nothing afterwards. Blocks. */
    public synchronized void close() {
        write();
        closed = true;
    }
}
