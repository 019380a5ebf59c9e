package io.rowlock.broker.partition.storage;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.PartitionSummaries;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.MovedReplica;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.MissingLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Logs where the data directory and the metadata disagree at the start, in one line for each kind of difference. */
public final class DirectoryWarnings {

    private static final System.Logger LOG = System.getLogger(DirectoryWarnings.class.getName());

    private DirectoryWarnings() {}

    /** Waits for the disk. */
    public static void log(LogDirectory directory, MetadataImage image, int nodeId) {
        missing(directory, image, nodeId).forEach(line -> LOG.log(System.Logger.Level.ERROR, line));
        try {
            strays(directory, image, nodeId).forEach(line -> LOG.log(System.Logger.Level.WARNING, line));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot list {0}: {1}", directory.root(), e.getMessage());
        }
    }

    /** Describes the assigned partitions whose files were gone at the start. */
    static List<String> missing(LogDirectory directory, MetadataImage image, int nodeId) {
        Map<String, List<String>> byConsequence = new TreeMap<>();
        for (MissingLog log : directory.missingLogs()) {
            TopicInfo topic = image.topic(log.partition().topic());
            int index = log.partition().partition();
            if (topic != null
                    && log.belongsTo(topic.id())
                    && index < topic.partitions().size()
                    && topic.partitions().get(index).replicas().contains(nodeId)) {
                byConsequence
                        .computeIfAbsent(consequence(topic.partitions().get(index), nodeId), any -> new ArrayList<>())
                        .add(log.partition().directoryName());
            }
        }
        return byConsequence.entrySet().stream()
                .map(group -> "The files of " + PartitionSummaries.ofPartitions(group.getValue()) + " are missing from "
                        + directory.root() + ", or a repair has shortened them. " + group.getKey())
                .toList();
    }

    private static String consequence(PartitionInfo p, int nodeId) {
        if (p.leader() == nodeId) {
            return "The records are lost, and new records reuse their offsets.";
        }
        if (!p.inSyncReplicas().isEmpty() || !p.elr().replicas().isEmpty()) {
            return "This node has left the ISR, and copies the records from the leader again.";
        }
        return "No other replica is in sync, so there is no leader. If you have a backup, stop the node and copy the files"
                + " back. Then run rowlock cluster elect-unclean.";
    }

    /** Describes the directories that this node neither serves nor removes. They may hold the only copy, as after a restore of PostgreSQL. */
    static List<String> strays(LogDirectory directory, MetadataImage image, int nodeId) throws IOException {
        Map<String, List<String>> byReason = new TreeMap<>();
        directory.partitions().forEach((partition, topicId) -> {
            String reason = reason(image.topic(topicId), partition.partition(), nodeId);
            MovedReplica replica = new MovedReplica(nodeId, new PartitionId(topicId, partition.partition()));
            if (reason != null && !DeletedTopicIds.contains(image, topicId) && !replica.isObsolete(image)) {
                byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(partition.directoryName());
            }
        });
        return byReason.entrySet().stream()
                .map(group -> directory.root() + " holds " + PartitionSummaries.ofPartitions(group.getValue()) + " "
                        + group.getKey() + ". The files are not served and stay on disk. They may be the only copy of"
                        + " their records.")
                .toList();
    }

    private static @Nullable String reason(@Nullable TopicInfo topic, int index, int nodeId) {
        if (topic == null || index >= topic.partitions().size()) {
            return "that the metadata does not know, as after the deletion of a topic or a restore of PostgreSQL";
        }
        PartitionInfo partition = topic.partitions().get(index);
        // With an empty ISR, this replica may yet be needed.
        return partition.replicas().contains(nodeId)
                        || partition.inSyncReplicas().isEmpty()
                ? null
                : "that the metadata assigns to other nodes";
    }
}
