package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.check.LogFormats;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.node.rebuild.Inventory.Replica;
import io.rowlock.node.rebuild.RebuildException.Subject;
import io.rowlock.ports.Disk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Reads the {@link Inventory} of a data directory. Changes no data, and opens no segment. */
public final class InventoryReader {

    private static final String META = "meta.properties";
    private static final String LOCK = ".lock";

    private final Disk disk;
    private final Path root;
    private final List<String> unreadable = new ArrayList<>();

    public InventoryReader(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
    }

    /**
     * Takes the lock of a running node, so that none starts on the directory.
     *
     * @throws RebuildException if it is in use, or is not a data directory
     */
    public Disk.DiskLock lock() {
        try {
            directoryId();
            Disk.DiskLock lock = disk.tryLock(root.resolve(LOCK));
            if (lock == null) {
                throw new RebuildException(
                        Subject.DIRECTORY,
                        "The data directory " + root + " is in use: stop its node, and name each directory only once.");
            }
            return lock;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /**
     * Reads the directory. Call once.
     *
     * @param givenNodeId the node id that the operator gave for this directory
     * @throws RebuildException if it is not a readable data directory of that node
     */
    public Inventory read(@Nullable Integer givenNodeId) {
        return readAs(owner -> nodeId(owner, givenNodeId));
    }

    /** As {@link #read}, with a node id that applies only if the directory records none. */
    public Inventory readOwn(int configuredNodeId) {
        return readAs(owner -> owner == null ? configuredNodeId : owner.nodeId());
    }

    private Inventory readAs(ToIntFunction<@Nullable DirectoryOwner> nodeId) {
        try {
            String directoryId = directoryId();
            DirectoryOwner owner = DirectoryOwner.read(disk, root);
            LastSeenMetadataFile seenFile = LastSeenMetadataFile.open(disk, root);
            TimelinePosition seen = seenFile.latest();
            String clusterId = seen != null ? seen.clusterId() : owner != null ? owner.clusterId() : null;
            MetadataImage snapshot = snapshot(clusterId);
            return new Inventory(
                    nodeId.applyAsInt(owner),
                    directoryId,
                    snapshot == null ? clusterId : snapshot.clusterId(),
                    seen,
                    seenFile.nodes(),
                    snapshot,
                    snapshot != null && seenFile.wasSnapshotMaintained(),
                    replicas(),
                    List.copyOf(unreadable));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private RebuildException unusable(IOException cause) {
        return new RebuildException(
                Subject.DIRECTORY,
                "The data directory " + root + " cannot be used (" + cause + "): correct that, and repeat the command.",
                cause);
    }

    private String directoryId() throws IOException {
        Properties meta = new Properties();
        if (disk.exists(root.resolve(META))) {
            meta.load(new ByteArrayInputStream(disk.readAll(root.resolve(META))));
        }
        String id = meta.getProperty("directory.id");
        // Only Apache Kafka writes the cluster id into this file.
        if (id == null || meta.containsKey("cluster.id")) {
            throw new RebuildException(
                    Subject.DIRECTORY,
                    root + " is not a data directory of Rowlock: check rowlock.data-dir. If this node's data is lost,"
                            + " run the command on another node with --without-node.");
        }
        return id;
    }

    private int nodeId(@Nullable DirectoryOwner owner, @Nullable Integer given) {
        if (owner == null) {
            if (given == null) {
                throw new RebuildException(
                        Subject.ARGUMENTS,
                        "The data directory " + root + " does not record its node id: write it as NODE_ID=" + root
                                + ".");
            }
            return given;
        }
        if (given != null && given != owner.nodeId()) {
            throw new RebuildException(
                    Subject.ARGUMENTS,
                    "The data directory " + root + " belongs to node " + owner.nodeId() + ", not to node " + given
                            + ": correct the node id.");
        }
        return owner.nodeId();
    }

    private @Nullable MetadataImage snapshot(@Nullable String clusterId) throws IOException {
        Path file = root.resolve(MetadataSnapshot.FILE);
        if (!disk.exists(file)) {
            return null;
        }
        try {
            MetadataImage snapshot = MetadataSnapshot.decode(disk.readAll(file));
            if (clusterId == null || clusterId.equals(snapshot.clusterId())) {
                return snapshot;
            }
            unreadable.add(file + " belongs to cluster " + snapshot.clusterId());
        } catch (IllegalArgumentException e) {
            unreadable.add(file + " is damaged: " + e.getMessage());
        }
        return null;
    }

    private List<Replica> replicas() throws IOException {
        List<Replica> replicas = new ArrayList<>();
        for (String name : disk.list(root)) {
            TopicPartition partition = LogFormats.partitionOf(name);
            Path directory = root.resolve(name);
            if (partition != null
                    && TopicNames.problem(partition.topic()) == null
                    && disk.exists(directory.resolve(LogFormats.METADATA))) {
                UUID topicId = topicId(directory);
                if (topicId != null) {
                    replicas.add(
                            new Replica(partition.topic(), topicId, partition.partition(), leaderEpoch(directory)));
                }
            }
        }
        return replicas;
    }

    private @Nullable UUID topicId(Path directory) throws IOException {
        try {
            return LogFormats.topicId(disk, directory);
        } catch (CorruptLogException e) {
            unreadable.add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private int leaderEpoch(Path directory) throws IOException {
        Path file = directory.resolve(LogFormats.EPOCHS);
        LogFormats.Epochs epochs = disk.exists(file) ? LogFormats.epochs(disk.readAll(file)) : null;
        return epochs == null ? 0 : Math.max(0, epochs.latest());
    }
}
