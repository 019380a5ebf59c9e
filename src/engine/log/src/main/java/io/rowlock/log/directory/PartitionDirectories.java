package io.rowlock.log.directory;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.RandomSource;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Locates, renames and deletes the partition directories in a data directory, under Kafka's names. Thread-safe. */
final class PartitionDirectories {

    private static final int NAME_BYTES_MAX = 255;

    private final Disk disk;
    private final RandomSource random;
    private final Path root;
    private final CaseConflicts caseConflicts;

    PartitionDirectories(LogEnvironment environment, Path root, CaseConflicts caseConflicts) {
        this.disk = environment.disk();
        this.random = environment.random();
        this.root = root;
        this.caseConflicts = caseConflicts;
    }

    Path path(TopicPartition partition) {
        return root.resolve(partition.directoryName());
    }

    boolean exists(TopicPartition partition) throws IOException {
        return disk.exists(path(partition)) && !caseConflicts.belongsToAnother(partition);
    }

    /** Unlike {@link #exists}, it throws if the file system cannot tell. */
    boolean isAbsent(TopicPartition partition) throws IOException {
        try {
            if (!disk.exists(path(partition))) {
                disk.list(path(partition));
            }
            return false;
        } catch (NoSuchFileException absent) {
            return true;
        }
    }

    /** The total size of the partition's segment files, or 0 if it has no directory. */
    long segmentBytes(TopicPartition partition) throws IOException {
        Path directory = path(partition);
        long bytes = 0;
        for (String name : exists(partition) ? disk.list(directory) : List.<String>of()) {
            if (name.endsWith(LogFiles.LOG)) {
                try (DiskFile file = disk.openForRead(directory.resolve(name))) {
                    bytes += file.size();
                }
            }
        }
        return bytes;
    }

    /** Durably adds the topic id and {@code -stray} to the directory's name. Returns the new path. */
    Path renameAsStray(TopicPartition partition) throws IOException {
        UUID topicId = PartitionMetadataFile.read(disk, path(partition));
        String id = topicId == null ? "unknown" : Base64Uuid.encode(topicId);
        Path stray = pathWithSuffix(partition, "." + id + LogFiles.STRAY_DIRECTORY);
        disk.move(path(partition), stray);
        caseConflicts.release(partition);
        disk.syncDirectory(root);
        return stray;
    }

    /** Durably renames the directory, so that {@link #purgeDeleted} can finish after a crash. Returns its new path, or null if there is none. */
    @Nullable
    Path detach(TopicPartition partition) throws IOException {
        Path deleted = exists(partition) ? markDeleted(partition) : null;
        caseConflicts.release(partition);
        return deleted;
    }

    /** Finishes the interrupted deletions among {@code names}, the entries of the data directory. */
    void purgeDeleted(Set<String> names) throws IOException {
        for (String name : names) {
            if (LogFiles.isDeletedDirectory(name)) {
                purge(root.resolve(name), false);
            }
        }
    }

    private Path markDeleted(TopicPartition partition) throws IOException {
        String unique = random.uuid().toString().replace("-", "");
        Path deleted = pathWithSuffix(partition, "." + unique + LogFiles.DELETED_DIRECTORY);
        disk.move(path(partition), deleted);
        disk.syncDirectory(root);
        return deleted;
    }

    /** @param inSteps whether the files may free their space gradually, which they must not while they have readers */
    void purge(Path deletedDirectory, boolean inSteps) throws IOException {
        for (String name : disk.list(deletedDirectory)) {
            if (inSteps) {
                disk.deleteUnused(deletedDirectory.resolve(name));
            } else {
                disk.deleteIfExists(deletedDirectory.resolve(name));
            }
        }
        disk.deleteIfExists(deletedDirectory);
    }

    /** Shortens the topic name if necessary: it can have 249 bytes, and file systems allow 255. */
    private Path pathWithSuffix(TopicPartition partition, String suffix) {
        String name = partition.directoryName();
        int dash = name.lastIndexOf('-');
        int topicLength = Math.min(dash, NAME_BYTES_MAX - (name.length() - dash) - suffix.length());
        return root.resolve(name.substring(0, topicLength) + name.substring(dash) + suffix);
    }
}
