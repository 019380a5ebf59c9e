package io.rowlock.node.backup;

import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.log.check.LogFormats;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.log.directory.ForeignDirectories;
import io.rowlock.log.directory.ForeignDirectoryException;
import io.rowlock.node.backup.BackupException.Subject;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** The data directory of the node whose settings a restore has. Only the embedded PostgreSQL is written to it. */
public record RestoreDirectory(Disk disk, Path path) {

    /** The restored cluster has a new id, so a directory of any cluster could not join it. */
    public void requireUnused() {
        try {
            ForeignDirectories.requireNotForeign(disk, path);
            if (disk.exists(path) && disk.list(path).stream().anyMatch(RestoreDirectory::showsUse)) {
                throw new BackupException(
                        Subject.DIRECTORY,
                        "The data directory " + path
                                + " belongs to a cluster: set rowlock.data-dir to an empty directory.");
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static boolean showsUse(String name) {
        return name.equals(DirectoryOwner.FILE)
                || name.equals(LastSeenMetadataFile.FILE)
                || name.equals(ForeignDirectories.EMBEDDED_FILE)
                || LogFormats.partitionOf(name) != null;
    }

    /** Creates the directory, and keeps a node from starting on it. */
    public Disk.DiskLock lock() {
        try {
            disk.createDirectories(path);
            Disk.DiskLock lock = disk.tryLock(path.resolve(".lock"));
            if (lock == null) {
                throw new BackupException(
                        Subject.DIRECTORY,
                        "The data directory " + path
                                + " is in use: stop that process, or set another rowlock.data-dir.");
            }
            return lock;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private BackupException unusable(IOException failure) {
        String message = failure instanceof ForeignDirectoryException
                ? String.valueOf(failure.getMessage())
                : "The data directory " + path + " cannot be used (" + failure + "): set another rowlock.data-dir.";
        return new BackupException(Subject.DIRECTORY, message, failure);
    }
}
