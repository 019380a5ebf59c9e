package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.cluster.rules.MetadataChange.BrokerConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectorySearchStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.ProducerIdsAllocated;
import io.rowlock.broker.cluster.rules.MetadataChange.TimelineStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.store.TimelinePosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Handles a store that was restored to an older state. A node that has seen more starts a new timeline. It writes back
 * the topics and configs of its image, moves all counters past anything the lost timeline may have used, and makes
 * every partition leaderless. {@link RecoveryRules} then elects leaders from what the replicas hold.
 * {@link EntryRestoreRules} handles users and ACLs.
 */
public final class RestoreRules {

    private final MetadataTransaction tx;
    private final MetadataImage image;
    private final boolean imageWins;
    private final Map<PartitionId, StoredPartition> stored;
    private final int epochsToSkip;
    private final int lowestEpoch;
    private final Map<PartitionId, PartitionInfo> created = new LinkedHashMap<>();
    private final List<StoredTopic> missing = new ArrayList<>();
    private final Set<UUID> reassigned = new HashSet<>();

    private RestoreRules(
            MetadataTransaction tx,
            TimelinePosition seen,
            RollbackCheck check,
            MetadataImage image,
            boolean imageWins) {
        this.tx = tx;
        this.image = image;
        this.imageWins = imageWins;
        this.stored = tx.read().allPartitions();
        this.epochsToSkip = check.epochsToSkip(seen, image);
        this.lowestEpoch = check.lowestEpoch(seen, image);
    }

    /**
     * Brings the store in line with a node that has seen {@code seen}. Does nothing if that is part of the current timeline.
     *
     * @param check read under the cluster lock
     * @return the topics that cannot be written back, because other topics have their names now
     */
    public static List<String> reconcile(
            MetadataTransaction tx,
            TimelinePosition seen,
            RollbackCheck check,
            RollCall rollCall,
            LastSeenMetadata node) {
        if (!check.continues(seen)) {
            return startTimeline(tx, seen, check, node);
        }
        if (check.isSameTimeline(seen)) {
            return List.of();
        }
        // Another node started the new timeline. This one may know of topics, rights or replicas that the other did
        // not.
        // While the roll call lasts, nobody can have deleted or changed a topic in that timeline.
        MetadataImage image =
                rollCall.finding() == RollCall.Finding.RECOVERY ? node.imageOrSnapshot() : MetadataImage.EMPTY;
        boolean knowsMore =
                image.version() > tx.entries().get(RestoredRights.STORED).sourceVersion();
        EntryRestoreRules.onTimelineJoined(tx, node, seen, knowsMore);
        List<String> nameTaken = List.of();
        if (knowsMore) {
            RestoreRules rules = new RestoreRules(tx, seen, check, image, true);
            nameTaken = rules.restoreTopics();
            RestoreLosses.onTimelineJoined(tx, rules.missing);
            rules.reportReplaced(nameTaken);
            tx.add(new MetadataChange.RecoveryExtended());
        }
        RecoveryStatus status = tx.read().recoveryStatus();
        if (knowsMore || (status.anyRecovering() && seen.version() > status.assignmentsKnownUntil())) {
            searchDirectories(
                    tx,
                    node,
                    tx.read().allPartitions().values().stream()
                            .map(StoredPartition::info)
                            .toList());
        }
        return nameTaken;
    }

    /** Like {@link #reconcile}, for a store that is known to lack what the node has seen. */
    public static List<String> startTimeline(
            MetadataTransaction tx, TimelinePosition seen, RollbackCheck check, LastSeenMetadata node) {
        MetadataImage image = node.image();
        if (image.version() == 0) {
            MetadataImage snapshot = node.imageOrSnapshot();
            image = snapshot.version() > check.current().version() ? snapshot : image;
        }
        return new RestoreRules(tx, seen, check, image, check.isBehind(image)).restore(seen, check, node);
    }

    /** Starts a new timeline because the store may lack what another node has seen. Writes nothing back, because this node knows no more. */
    public static List<String> startTimelineInDoubt(
            MetadataTransaction tx, TimelinePosition current, LastSeenMetadata node) {
        RollbackCheck check = new RollbackCheck(current, current.changeId(), true, false);
        return new RestoreRules(tx, current, check, MetadataImage.EMPTY, false).restore(current, check, node);
    }

    private List<String> restore(TimelinePosition seen, RollbackCheck check, LastSeenMetadata node) {
        List<String> nameTaken = restoreTopics();

        // A snapshot can be behind a reassignment, so the directory search finds the replicas then.
        boolean knowsReplicas = node.image().version() > 0;
        List<PartitionInfo> all = new ArrayList<>(created.values());
        tx.update(stored, (id, row) -> {
            PartitionInfo known = knowsReplicas && reassigned.contains(id.topicId()) ? image.partition(id) : null;
            PartitionInfo next = recovering(id, row.info(), known == null ? row.info() : known);
            all.add(next);
            return new StoredPartition(next, PartitionInfo.NO_LEADER);
        });
        long version = check.newTimelineBaseVersion(seen);
        tx.skipTo(version, Math.max(version, tx.lastBrokerEpoch() + RollbackCheck.MARGIN));
        if (check.continues(seen)) {
            EntryRestoreRules.onTimelineStartedInDoubt(tx, node, seen.version(), version);
        } else {
            EntryRestoreRules.onTimelineStarted(tx, node, seen, check.current(), version);
        }
        FloorRules.applyIfUnused(tx);
        RestoreLosses.onTimelineStarted(tx, !check.continues(seen), missing, revivedTopics());
        reportReplaced(nameTaken);
        RecoveryLosses.onTimelineStarted(tx, stored);
        long assignmentsKnownUntil = knowsReplicas ? check.assignmentsKnownUntil(image) : 0;
        retireProducerIds(node, check.lostTimelines(seen));
        tx.add(new TimelineStarted(List.of(check.current(), seen), assignmentsKnownUntil));
        if (!all.isEmpty() && seen.version() > assignmentsKnownUntil) {
            searchDirectories(tx, node, all);
        }
        return nameTaken;
    }

    /** The stored topics that a newer image lacks. */
    private List<StoredTopic> revivedTopics() {
        if (!imageWins) {
            return List.of();
        }
        return tx.read()
                .topics(
                        stored.keySet().stream()
                                .map(PartitionId::topicId)
                                .distinct()
                                .filter(id -> image.topic(id) == null)
                                .toList(),
                        List.of());
    }

    private void reportReplaced(List<String> names) {
        Loss.report(
                tx.entries(),
                image.topics().stream()
                        .filter(topic -> names.contains(topic.name()))
                        .map(
                                topic -> new Loss(
                                        "PostgreSQL",
                                        topic.name(),
                                        "The restored database has another topic with the name " + topic.name()
                                                + ". The topic with the id " + inKafkasForm(topic.id())
                                                + " is no longer served. See docs/manage/backup-and-restore.md#backup-without-a-bucket."))
                        .toList());
    }

    /** If the same backup was restored before, the lost timelines had higher floors. A node that has restarted may know only their number. */
    private void retireProducerIds(LastSeenMetadata node, long lostTimelines) {
        long known = Math.max(
                ProducerIdFloor.of(node.imageOrSnapshot()), node.sequences().floor());
        long estimated = tx.entries().get(ProducerIdFloor.STORED) + lostTimelines * RollbackCheck.PRODUCER_IDS_MARGIN;
        long floor =
                Math.max(tx.read().nextProducerId(), Math.max(known, estimated)) + RollbackCheck.PRODUCER_IDS_MARGIN;
        tx.add(new ProducerIdsAllocated(floor));
        ProducerIdFloor.set(tx.entries(), floor);
    }

    /** Adds the topics and partitions that the store lacks. Deletes nothing. */
    private List<String> restoreTopics() {
        Map<UUID, StoredTopic> byId = new HashMap<>();
        Set<String> takenNames = new HashSet<>();
        for (StoredTopic topic : tx.read()
                .topics(
                        image.topics().stream().map(TopicInfo::id).toList(),
                        image.topics().stream().map(TopicInfo::name).toList())) {
            byId.put(topic.id(), topic);
            takenNames.add(TopicInfo.collisionKey(topic.name()));
        }
        List<String> nameTaken = new ArrayList<>();
        List<StoredTopic> reconfigured = new ArrayList<>();
        for (TopicInfo topic : image.topics()) {
            StoredTopic existing = byId.get(topic.id());
            if (existing == null && !takenNames.add(TopicInfo.collisionKey(topic.name()))) {
                nameTaken.add(topic.name());
                continue;
            }
            if (existing == null) {
                missing.add(StoredTopic.of(topic));
            } else if (imageWins) {
                reconfigured.add(existing.withConfigs(topic.configs()));
                reassigned.add(topic.id());
            }
            for (PartitionInfo p : topic.partitions()) {
                PartitionId id = new PartitionId(topic.id(), p.index());
                if (!stored.containsKey(id)) {
                    created.put(id, recovering(id, p, p));
                }
            }
        }
        tx.add(new TopicsCreated(missing));
        tx.add(new TopicConfigsChanged(reconfigured));
        tx.add(new PartitionsCreated(created));
        if (imageWins) {
            tx.add(new BrokerConfigsChanged(image.brokerOverrides()));
        }
        return nameTaken;
    }

    /** The partition without leader, ISR and ELR, on the replicas of {@code placement}. Its nodes report offline replicas again. */
    private PartitionInfo recovering(PartitionId id, PartitionInfo p, PartitionInfo placement) {
        PartitionInfo known = image.partition(id);
        int leaderEpoch = Math.max(p.leaderEpoch(), known == null ? -1 : known.leaderEpoch());
        return new PartitionInfo(
                p.index(),
                PartitionInfo.NO_LEADER,
                Math.max(lowestEpoch, leaderEpoch + epochsToSkip + 1),
                Math.max(p.partitionEpoch(), placement.partitionEpoch()) + 1,
                placement.replicas(),
                List.of(),
                List.of(),
                placement.addingReplicas(),
                placement.removingReplicas(),
                EligibleLeaderReplicas.NONE);
    }

    /** Has every node that may hold records list its partition directories. */
    private static void searchDirectories(
            MetadataTransaction tx, LastSeenMetadata node, List<PartitionInfo> partitions) {
        Set<Integer> nodeIds = tx.read().nodes().serving();
        nodeIds.addAll(node.nodes());
        partitions.forEach(p -> nodeIds.addAll(p.replicas()));
        tx.add(new DirectorySearchStarted(nodeIds));
    }

    private static String inKafkasForm(UUID id) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array());
    }
}
