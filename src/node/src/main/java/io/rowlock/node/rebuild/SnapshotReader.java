package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the metadata snapshot for a node that detects a restore before it has an image. */
public final class SnapshotReader {

    private static final System.Logger LOG = System.getLogger(SnapshotReader.class.getName());

    private SnapshotReader() {}

    /** Returns {@link MetadataImage#EMPTY} if the snapshot is missing or damaged. Blocks. */
    public static MetadataImage read(Disk disk, Path directory) {
        Path file = directory.resolve(MetadataSnapshot.FILE);
        try {
            return disk.exists(file) ? MetadataSnapshot.decode(disk.readAll(file)) : MetadataImage.EMPTY;
        } catch (IOException | IllegalArgumentException e) {
            // A parser's message could quote a secret.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot restore users and ACLs from {0}: {1}",
                    file,
                    e instanceof IOException ? e.toString() : "it is damaged");
            return MetadataImage.EMPTY;
        }
    }
}
