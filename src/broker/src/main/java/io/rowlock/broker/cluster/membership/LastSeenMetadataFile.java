package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What this node has seen of the metadata, kept in a small file of its data directory. It is written before the node acts on a
 * new version: a leader that confirms without a replica which left the in-sync ones must remember, whatever happens to it, that
 * there is a version in which it did. Thread-safe; waits for the disk where there is a new version, which is rarely.
 */
public final class LastSeenMetadataFile implements LastSeenMetadata {

    public static final String FILE = "metadata-seen";

    private static final System.Logger LOG = System.getLogger(LastSeenMetadataFile.class.getName());

    /** The first release drops this key when it rewrites the file, which shows that it ran on the directory. */
    private static final String SNAPSHOT_MAINTAINED = "snapshot.maintained";

    private final Disk disk;
    private final Path file;
    private volatile @Nullable TimelinePosition latest;
    /** As the file has them. */
    private volatile Set<Integer> storedNodes;

    private final boolean wasSnapshotMaintained;
    /** Guarded by this. */
    private boolean snapshotMaintained;

    private volatile Supplier<MetadataImage> image = () -> MetadataImage.EMPTY;

    private LastSeenMetadataFile(
            Disk disk,
            Path file,
            @Nullable TimelinePosition latest,
            Set<Integer> noted,
            boolean wasSnapshotMaintained) {
        this.disk = disk;
        this.file = file;
        this.latest = latest;
        this.storedNodes = noted;
        this.wasSnapshotMaintained = wasSnapshotMaintained;
    }

    /** Reads what earlier processes have seen. {@code directory} is the data directory, locked by this one. */
    public static LastSeenMetadataFile open(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try {
            String text = new String(disk.readAll(file), StandardCharsets.UTF_8);
            Properties values = new Properties();
            values.load(new StringReader(text));
            if (!text.endsWith("\n") || !values.containsKey("nodes")) {
                throw new IllegalArgumentException("it is incomplete");
            }
            return new LastSeenMetadataFile(
                    disk,
                    file,
                    position(values),
                    nodes(values),
                    Boolean.parseBoolean(values.getProperty(SNAPSHOT_MAINTAINED)));
        } catch (NoSuchFileException missing) {
            return new LastSeenMetadataFile(disk, file, null, Set.of(), false);
        } catch (IllegalArgumentException | AccessDeniedException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} is damaged or unreadable, and is written again. This node cannot tell whether PostgreSQL was restored"
                            + " to an older state while the node was stopped.",
                    file);
            return new LastSeenMetadataFile(disk, file, null, Set.of(), false);
        }
    }

    private static TimelinePosition position(Properties values) {
        return new TimelinePosition(
                values.getProperty("cluster.id", ""),
                UUID.fromString(values.getProperty("history", "")),
                Long.parseLong(values.getProperty("metadata.version", "")),
                UUID.fromString(values.getProperty("change", "")));
    }

    private static Set<Integer> nodes(Properties values) {
        return Arrays.stream(values.getProperty("nodes", "").split(","))
                .filter(id -> !id.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    private String format(TimelinePosition mark, Set<Integer> nodes) {
        String ids = nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
        return "version=1\ncluster.id=" + mark.clusterId() + "\nhistory=" + mark.timeline() + "\nmetadata.version="
                + mark.version() + "\nchange=" + mark.changeId() + "\nnodes=" + ids + "\n" + SNAPSHOT_MAINTAINED + "="
                + snapshotMaintained + "\n";
    }

    /** From now on {@link #image} is what {@code followed} gives. */
    public void follow(Supplier<MetadataImage> followed) {
        image = followed;
    }

    @Override
    public @Nullable TimelinePosition latest() {
        return latest;
    }

    @Override
    public MetadataImage image() {
        return image.get();
    }

    /** While partitions recover the metadata may lack nodes that have records, and at the start it is not there yet. */
    @Override
    public Set<Integer> nodes() {
        MetadataImage followed = image.get();
        Set<Integer> ids = followed.nodesWithRecords();
        if (followed.version() == 0 || followed.hasEmptyIsr()) {
            ids.addAll(storedNodes);
        }
        return ids;
    }

    @Override
    public synchronized void advanceTo(TimelinePosition mark) {
        TimelinePosition before = latest;
        // Answers overtake each other. A new history begins with greater versions than any before.
        if (before != null && mark.version() <= before.version()) {
            return;
        }
        write(mark);
    }

    /** Whether the process that last wrote the file also kept the directory's metadata snapshot up to date. */
    public boolean wasSnapshotMaintained() {
        return wasSnapshotMaintained;
    }

    /** Records whether this process's latest attempt to write the metadata snapshot succeeded. */
    public synchronized void setSnapshotMaintained(boolean maintained) {
        TimelinePosition mark = latest;
        boolean changed = snapshotMaintained != maintained;
        snapshotMaintained = maintained;
        if (changed && mark != null) {
            write(mark);
        }
    }

    private void write(TimelinePosition mark) {
        Set<Integer> nodes = nodes();
        try {
            disk.replace(file, format(mark, nodes).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // Metadata must be followed on a full disk, too, or no topic could be deleted. This process remembers all
            // the same.
            LOG.log(System.Logger.Level.WARNING, "Cannot note which metadata was seen in {0}: {1}", file, e.toString());
        }
        storedNodes = nodes;
        latest = mark;
    }
}
