package io.rowlock.node.drill;

import io.rowlock.admin.CommandException;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/** The directory of a running drill. Closing it deletes the restored records and secrets, and keeps the node's log. */
final class DrillDirectory implements AutoCloseable {

    private static final String LOCK = "drill.lock";

    private final Path root;
    private final Disk.DiskLock lock;

    private DrillDirectory(Path root, Disk.DiskLock lock) {
        this.root = root;
        this.lock = lock;
    }

    /** Takes a directory that is new, empty, or that of an earlier drill. */
    static DrillDirectory open(Path root) throws IOException {
        Disk disk = new RealDisk();
        // The embedded PostgreSQL may run as another user, who must pass through it. All that it contains is private.
        RealDisk.shared().createDirectories(root);
        List<String> names = disk.list(root);
        if (!names.isEmpty() && !names.contains(LOCK)) {
            throw CommandException.usage(root + " is not empty: give --drill a new directory.");
        }
        Path nodeLock = root.resolve("data/.lock");
        Disk.DiskLock lock =
                disk.exists(nodeLock) && disk.isLockedByAnother(nodeLock) ? null : disk.tryLock(root.resolve(LOCK));
        if (lock == null) {
            throw CommandException.usage(
                    root + " is in use by another drill, or by the node of a killed one: stop that process.");
        }
        DrillDirectory directory = new DrillDirectory(root, lock);
        directory.empty();
        disk.createPrivate(directory.log().toPath());
        return directory;
    }

    String bucketUrl() {
        return root.resolve("bucket").toUri().toString();
    }

    List<String> settings() {
        return List.of("--rowlock.data-dir=data", "--rowlock.object-storage.url=" + bucketUrl());
    }

    File log() {
        return root.resolve("node.log").toFile();
    }

    private void empty() throws IOException {
        for (Path tree : List.of(root.resolve("data"), root.resolve("bucket"))) {
            if (Files.exists(tree)) {
                PathUtils.deleteDirectory(tree);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            empty();
        }
    }
}
