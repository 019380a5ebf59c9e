package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.rules.MetadataChange.BrokerConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.ProducerIdsAllocated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.cluster.state.EntryPolicy;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Writes the metadata of a backup into a store that no node has used.
 *
 * <p>Unlike with {@link RestoreRules}, the partitions wait for no report. All replicas are empty, and whichever ISR member registers
 * first leads. It downloads the records before it serves them, because the {@link BackupState} names a manifest.
 */
public final class BucketRestoreRules {

    /** Rights that were in doubt stay so until an operator confirms them. */
    private static final RestoredRights UNCONFIRMED = new RestoredRights(1, 0, 0, 0, true, "");

    private BucketRestoreRules() {}

    /** Records the chosen backup, so that another run continues with it. */
    public static void begin(MetadataTransaction tx, RestoreOrigin origin) {
        origin.storeIn(tx.entries());
    }

    /**
     * @param image with the partitions as they are to be stored
     * @param nextProducerId of the original cluster, at about the time of the backup
     * @param backup of the manifest that the new cluster continues. Its timeline is replaced
     * @param divergences by topic id
     */
    public static void finish(
            MetadataTransaction tx,
            MetadataImage image,
            long nextProducerId,
            BackupState backup,
            Map<UUID, Divergence> divergences,
            List<Loss> losses) {
        createTopics(tx, image);
        // The new cluster's nodes with the same ids are not about to be removed.
        Map<String, String> allNodes = new HashMap<>(image.brokerOverrides().allNodes());
        allNodes.remove(ReassignmentConfigs.RETIRING_NODE_IDS.name());
        tx.add(new BrokerConfigsChanged(image.brokerOverrides().withAllNodes(allNodes)));

        TransactionEntries entries = tx.entries();
        MetadataEntries kept = DatabaseDefinition.forBackup(
                EntryPolicy.NOT_RESTORED.removeFrom(EntryPolicy.NOT_UPLOADED.removeFrom(image.entries())));
        entries.replaceAll(RestoredRights.areInDoubt(image.entries()) ? UNCONFIRMED.addTo(kept) : kept);
        // A promoted link would still copy group offsets from its source.
        LinkDefinition.in(image)
                .values()
                .forEach(link -> link.with(
                                link.mode().followsSource()
                                        ? LinkDefinition.Mode.PAUSED
                                        : LinkDefinition.Mode.FAILED_OVER)
                        .storeIn(entries));
        FeatureRules.raise(entries, FeatureLevels.FLOOR);

        long floor = Math.max(nextProducerId, ProducerIdFloor.of(image)) + RollbackCheck.PRODUCER_IDS_MARGIN;
        tx.add(new ProducerIdsAllocated(floor));
        ProducerIdFloor.set(entries, floor);
        new BackupState(backup.manifest(), floor, backup.recoverableAtMillis(), backup.bytes(), backup.location(), "")
                .storeIn(entries);
        new RestoreOrigin(image.clusterId(), backup.manifest(), true).storeIn(entries);
        Divergence.storeRestored(entries, divergences);
        OffsetGap.store(entries, gaps(image, divergences), Set.of());
        Loss.store(entries, losses);
    }

    /** A mirror topic continues the history of its source, and gets no gap. */
    private static Map<PartitionId, OffsetGap> gaps(MetadataImage image, Map<UUID, Divergence> divergences) {
        Map<PartitionId, OffsetGap> earlier = image.entries().get(OffsetGap.STORED);
        Map<PartitionId, OffsetGap> gaps = new HashMap<>();
        for (TopicInfo topic : image.topics()) {
            if (LinkedTopic.isLinked(topic.configs())) {
                continue;
            }
            Divergence divergence = Objects.requireNonNull(divergences.get(topic.id()));
            for (PartitionInfo info : topic.partitions()) {
                PartitionId id = new PartitionId(topic.id(), info.index());
                gaps.put(id, earlier.getOrDefault(id, OffsetGap.NONE).deferred(divergence.end(info.index())));
            }
        }
        return gaps;
    }

    public static void enforceAcls(MetadataTransaction tx, int nodeId) {
        AuthorizationMode.declare(tx.entries(), nodeId, true);
    }

    private static void createTopics(MetadataTransaction tx, MetadataImage image) {
        Map<PartitionId, PartitionInfo> partitions = new LinkedHashMap<>();
        for (TopicInfo topic : image.topics()) {
            topic.partitions().forEach(info -> partitions.put(new PartitionId(topic.id(), info.index()), info));
        }
        tx.add(new TopicsCreated(image.topics().stream()
                .map(topic -> StoredTopic.of(topic).withConfigs(PendingDeletion.removeFrom(topic.configs())))
                .toList()));
        tx.add(new PartitionsCreated(partitions));
    }
}
