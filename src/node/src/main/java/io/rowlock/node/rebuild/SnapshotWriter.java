package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.ports.Disk;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Stores the {@link MetadataSnapshot} in the data directory whenever it changes. Writes run in the background, so no metadata
 * change waits for one. Thread-safe.
 */
public final class SnapshotWriter implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(SnapshotWriter.class.getName());

    private final Disk disk;
    private final Path file;
    private final LastSeenMetadataFile seen;
    private final PacedWriter<MetadataImage> writer;
    private boolean failing;
    private volatile Set<UUID> storedSeals = Set.of();

    /** @param worker runs the writes, which block */
    public SnapshotWriter(Disk disk, Path directory, LastSeenMetadataFile seen, Scheduler scheduler, Executor worker) {
        this.disk = disk;
        this.file = directory.resolve(MetadataSnapshot.FILE);
        this.seen = seen;
        this.writer = new PacedWriter<>(scheduler, worker, this::write);
    }

    @Override
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (MetadataSnapshot.isOutdatedBy(previous, delta)) {
            writer.offer(next);
        }
    }

    /** Whether the stored snapshot says that the topic is sealed. */
    public boolean hasStoredSeal(UUID topicId) {
        return storedSeals.contains(topicId);
    }

    private int write(MetadataImage image) {
        byte[] content = MetadataSnapshot.encode(image);
        Set<UUID> seals = image.topics().stream()
                .filter(topic -> LinkedTopic.isSealed(topic.configs()))
                .map(TopicInfo::id)
                .collect(Collectors.toSet());
        // During the write, and after its failure, the file has either the old or the new content.
        storedSeals = storedSeals.stream().filter(seals::contains).collect(Collectors.toSet());
        try {
            disk.replacePrivate(file, content);
            storedSeals = seals;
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
        }
        seen.setSnapshotMaintained(!failing);
        return failing ? PacedWriter.FAILED : content.length;
    }

    /** Writes the last change, if one is waiting, and nothing afterwards. Blocks. */
    public void close() {
        writer.close();
    }
}
