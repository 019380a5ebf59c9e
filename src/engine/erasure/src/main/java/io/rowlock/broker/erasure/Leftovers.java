package io.rowlock.broker.erasure;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.ports.Disk;
import io.rowlock.protocol.message.EraseDeletedResponse.LeftoverDirectory;
import java.io.IOException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Finds the partition directories that a node does not serve. They may be the only copy of a log, so only an operator removes them. */
final class Leftovers {

    static final UUID UNKNOWN_TOPIC = new UUID(0, 0);

    private Leftovers() {}

    /** Returns one directory for each topic. Blocks on the disk. */
    static List<LeftoverDirectory> find(LogDirectory directory, ReplicaManager partitions) throws IOException {
        Map<UUID, String> found = new TreeMap<>();
        for (String name : new TreeSet<>(directory.disk().list(directory.root()))) {
            TopicPartition parsed = TopicPartition.parse(name);
            Partition replica = parsed == null
                    ? null
                    : partitions.find(parsed.topic(), parsed.partition()).partition();
            boolean isLog =
                    parsed != null || LogFiles.isDeletedDirectory(name) || name.endsWith(LogFiles.STRAY_DIRECTORY);
            if (isLog && (replica == null || !replica.view().status().isOpen())) {
                topicOf(directory.disk(), directory.root().resolve(name))
                        .filter(topic ->
                                replica == null || !topic.equals(replica.key().topicId()))
                        .ifPresent(topic -> found.putIfAbsent(topic, name));
            }
        }
        return found.entrySet().stream()
                .map(each -> new LeftoverDirectory().setTopicId(each.getKey()).setName(each.getValue()))
                .toList();
    }

    /** Empty if the path has no segments. */
    private static Optional<UUID> topicOf(Disk disk, Path path) {
        try {
            return disk.list(path).stream().anyMatch(name -> name.contains(LogFiles.LOG))
                    ? Optional.of(Objects.requireNonNullElse(PartitionMetadataFile.read(disk, path), UNKNOWN_TOPIC))
                    : Optional.empty();
        } catch (NotDirectoryException isAFile) {
            return Optional.empty();
        } catch (IOException unreadableOrRenamed) {
            return Optional.of(UNKNOWN_TOPIC);
        }
    }
}
