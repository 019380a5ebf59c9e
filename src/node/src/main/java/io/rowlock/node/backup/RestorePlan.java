package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.StartupSettings;
import io.rowlock.node.backup.BackupException.Subject;
import io.rowlock.node.rebuild.MetadataSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the new cluster's state from a backup. */
record RestorePlan(Backup backup, RestoreOptions options) {

    RestorePlan {
        FeatureLevels unsupported = FeatureLevels.finalizedIn(backup.metadata()).above(FeatureLevels.SUPPORTED);
        if (!unsupported.byName().isEmpty()) {
            throw new BackupException(
                    Subject.BUCKET,
                    "The backup has the feature levels " + unsupported.byName()
                            + ", which this release does not support: restore it with the release that wrote it.");
        }
    }

    /** In the order of their names. */
    List<TopicInfo> originalTopics() {
        return backup.metadata().topics().stream()
                .sorted(Comparator.comparing(TopicInfo::name))
                .toList();
    }

    PartitionIndex index(UUID topicId, int partition) {
        return backup.manifest().listing(new PartitionId(topicId, partition)).index();
    }

    /** The metadata, still with the original's cluster id. */
    MetadataImage image() {
        List<TopicInfo> topics = new ArrayList<>();
        int placed = 0;
        for (TopicInfo topic : originalTopics()) {
            List<PartitionInfo> partitions = new ArrayList<>();
            for (PartitionInfo original : topic.partitions()) {
                // Clients that outlive the original cluster ignore metadata with a lower epoch than they have seen.
                int epoch = Math.max(
                                original.leaderEpoch(),
                                index(topic.id(), original.index()).epochs().latest())
                        + RollbackCheck.EPOCHS_MARGIN;
                partitions.add(
                        options.nodes().isEmpty()
                                ? onThisNode(original, epoch)
                                : onGivenNodes(original, epoch, placed++));
            }
            topics.add(new TopicInfo(topic.id(), topic.name(), topic.internal(), partitions, topic.configs()));
        }
        MetadataImage metadata = backup.metadata();
        Map<String, String> allNodes = new HashMap<>(metadata.brokerOverrides().allNodes());
        allNodes.putAll(addedSettings());
        return MetadataSnapshot.image(
                metadata.clusterId(),
                0,
                topics,
                metadata.brokerOverrides().withAllNodes(allNodes),
                options.isDrill() ? LinkDefinition.withoutSettings(metadata.entries()) : metadata.entries());
    }

    /** The dynamic settings that replace the original's static ones. */
    Map<String, String> addedSettings() {
        StartupSettings original = backup.settings();
        StartupSettings local = StartupSettings.of(options.broker());
        BrokerOverrides dynamic = backup.metadata().brokerOverrides();
        return original == null ? local.withoutOriginal(dynamic) : original.inheritedBy(local, dynamic);
    }

    /** Where each topic leaves the original's history, by topic id. A linked topic continues that of its source. */
    Map<UUID, Divergence> divergences(long nowMillis) {
        return image().topics().stream()
                .collect(Collectors.toMap(
                        TopicInfo::id,
                        topic -> new Divergence(
                                topic.name(),
                                topic.id(),
                                nowMillis,
                                topic.partitions().stream()
                                        .map(each -> LinkedTopic.isLinked(topic.configs())
                                                ? Divergence.NO_END
                                                : index(topic.id(), each.index())
                                                        .recordsEnd())
                                        .toList(),
                                topic.partitions().stream()
                                        .map(PartitionInfo::leaderEpoch)
                                        .toList())));
    }

    /** A reassignment from this node to the original replicas. */
    private PartitionInfo onThisNode(PartitionInfo original, int epoch) {
        List<Integer> target = original.replicas();
        List<Integer> self = List.of(options.nodeId());
        List<Integer> removing = target.containsAll(self) ? List.of() : self;
        return new PartitionInfo(
                original.index(),
                PartitionInfo.NO_LEADER,
                epoch,
                0,
                Stream.concat(target.stream(), removing.stream()).toList(),
                self,
                List.of(),
                target.stream().filter(id -> id != options.nodeId()).toList(),
                removing,
                EligibleLeaderReplicas.NONE);
    }

    /** All replicas are equally empty, so all are in the ISR. */
    private PartitionInfo onGivenNodes(PartitionInfo original, int epoch, int turn) {
        List<Integer> replicas = original.replicas();
        if (!options.nodes().containsAll(replicas)) {
            List<Integer> nodes = options.nodes().stream().sorted().toList();
            replicas = IntStream.range(0, Math.min(replicas.size(), nodes.size()))
                    .mapToObj(place -> nodes.get((turn + place) % nodes.size()))
                    .toList();
        }
        return new PartitionInfo(original.index(), PartitionInfo.NO_LEADER, epoch, 0, replicas, replicas);
    }

    /** The offsets of the partitions that the backup has, none of them beyond its partition's end. */
    List<SavedOffset> offsets() {
        return backup.offsets().offsets().stream()
                .filter(each -> backup.metadata().partition(new PartitionId(each.topicId(), each.partition())) != null)
                .map(each -> each.atMost(index(each.topicId(), each.partition()).recordsEnd()))
                .toList();
    }

    /** The new cluster's first manifest. It keeps the number, because the keys of objects have the numbers of their manifests. */
    Manifest manifest(String clusterId) {
        Manifest original = backup.manifest();
        Map<PartitionId, Manifest.Listing> listings = new HashMap<>();
        original.partitions().forEach((id, listing) -> {
            long end = listing.index().recordsEnd();
            listings.put(
                    id,
                    new Manifest.Listing(
                            listing.index().endingAt(end), listing.index().tiered() ? end : 0));
        });
        return new Manifest(clusterId, original.id(), original.recoverableAtMillis(), original.sections(), listings);
    }
}
