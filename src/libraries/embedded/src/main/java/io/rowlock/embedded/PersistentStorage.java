package io.rowlock.embedded;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.DirectoryLockedException;
import io.rowlock.log.directory.ForeignDirectories;
import io.rowlock.log.directory.ForeignDirectoryException;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import io.rowlock.ports.PermissionRepairingDisk;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.RealDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Storage that survives a restart. Three small files hold what a node stores in PostgreSQL, and each is written before
 * the change is visible. Like records, they are not synced, because event loops write them.
 *
 * <p>The broker has no journal, because nothing would stop an older release from opening the directory without
 * replaying it. Producer ids start at 2^32 times the number of registrations, so no process reuses the ids of an
 * earlier one. Group members are not stored, and join again.
 */
final class PersistentStorage implements Storage {

    private final Path root;
    private final Clock clock;
    private final RandomSource random;
    private final Disk disk;
    private final ClusterFile clusterFile;
    private final OffsetsFile offsetsFile;
    private final ShareStateFile shareStateFile;
    private volatile @Nullable PersistentGroupStore groups;

    PersistentStorage(Path root, Clock clock, RandomSource random) {
        this.root = root;
        this.clock = clock;
        this.random = random;
        this.disk = new PermissionRepairingDisk(new RealDisk(), root);
        Disk unsynced = new UnsyncedDisk(disk);
        this.clusterFile = new ClusterFile(unsynced, root);
        this.offsetsFile = new OffsetsFile(unsynced, root);
        this.shareStateFile = new ShareStateFile(unsynced, root);
    }

    @Override
    public LogDirectory open(CloseableStack parts) throws IOException {
        try {
            ForeignDirectories.requireNotForeign(disk, root);
            ClusterFile.claim(disk, root);
            LogDirectory directory = LogDirectory.open(new LogEnvironment(disk, clock, random), root);
            parts.add(directory);
            return directory;
        } catch (ForeignDirectoryException e) {
            throw new EmbeddedBrokerException(String.valueOf(e.getMessage()), e);
        } catch (DirectoryLockedException e) {
            throw new EmbeddedBrokerException("The directory " + root + " is in use by another broker", e);
        }
    }

    @Override
    public InMemoryMetadataStore cluster() throws IOException {
        MetadataImage before = clusterFile.read();
        return before == MetadataImage.EMPTY
                ? new InMemoryMetadataStore(clock, random)
                : new InMemoryMetadataStore(clock, before);
    }

    @Override
    public void persistChangesOf(MetadataCache metadata) {
        metadata.addListener((before, now, change) -> {
            try {
                PersistentGroupStore offsets = groups;
                if (offsets != null && change.topics().stream().anyMatch(topic -> before.topic(topic.id()) != null)) {
                    offsets.flush();
                }
                clusterFile.write(now);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot persist topics and settings", e);
            }
        });
    }

    @Override
    public CoordinatorStore groups(InMemoryMetadataStore cluster) throws IOException {
        PersistentGroupStore created =
                new PersistentGroupStore(new InMemoryCoordinatorStore(cluster, clock), offsetsFile, shareStateFile);
        groups = created;
        return created;
    }
}
