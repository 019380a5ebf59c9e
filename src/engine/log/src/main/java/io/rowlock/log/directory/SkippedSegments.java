package io.rowlock.log.directory;

import io.rowlock.log.TopicPartition;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The first segments that a repair of the stopped node has given up. They stay in a file until the cluster has stored their loss. */
public record SkippedSegments(Disk disk, Path root) {

    private Path file() {
        return root.resolve("skipped-segments");
    }

    public boolean exist() throws IOException {
        return disk.exists(file());
    }

    /** By partition, the offset below which the records are given up. Blocks on the disk. */
    public Map<TopicPartition, Long> read() throws IOException {
        return CheckpointFile.read(disk, file());
    }

    /** Durably notes that the partition's records below the offset are given up. */
    void add(TopicPartition partition, long offset) throws IOException {
        Map<TopicPartition, Long> offsets = new HashMap<>(read());
        offsets.put(partition, offset);
        CheckpointFile.write(disk, file(), offsets);
    }

    /** Call it after the cluster has stored the losses. */
    public void delete() throws IOException {
        disk.deleteIfExists(file());
        disk.syncDirectory(root);
    }
}
