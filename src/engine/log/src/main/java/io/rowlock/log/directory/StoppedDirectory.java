package io.rowlock.log.directory;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The changes that a repair makes to the data directory of a stopped node. The caller holds its lock. Each change is durable. */
public record StoppedDirectory(LogEnvironment environment, Path root) {

    /**
     * Call before a log loses records. Its replica leaves the ISR and the ELR at the next start. As a leader, it would otherwise make the
     * other replicas delete those records too.
     */
    public void beforeShortening(TopicPartition partition) throws IOException {
        PartitionInventory.markShortened(environment.disk(), root, partition);
    }

    /** Lets a log end below the offset up to which it was synced. */
    public void resetRecoveryPoint(TopicPartition partition) throws IOException {
        LogCheckpoints.load(environment.disk(), root).lower(Map.of(partition, 0L), Map.of());
    }

    /** Call before a log gives up its records below the offset, so that the next start reports their loss. */
    public void beforeSkipping(TopicPartition partition, long offset) throws IOException {
        new SkippedSegments(environment.disk(), root).add(partition, offset);
    }

    public void raiseLogStart(TopicPartition partition, long offset) throws IOException {
        LogCheckpoints.load(environment.disk(), root).raiseLogStart(partition, offset);
    }

    /** Gives the directory a new id, so that all its replicas leave the ISR and the ELR at the next start. */
    public void renewId() throws IOException {
        DirectoryId.write(
                environment.disk(),
                root.resolve(DirectoryId.FILE),
                environment.random().uuid());
    }
}
