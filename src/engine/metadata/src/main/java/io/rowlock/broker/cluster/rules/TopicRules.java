package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsDeleted;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.topic.DeletionProtection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates, grows and deletes topics. Each topic of a call succeeds or fails by itself. */
final class TopicRules {

    private TopicRules() {}

    static List<CreateTopicResult> create(MetadataTransaction tx, List<NewTopic> topics) {
        Map<UUID, Long> versions = new HashMap<>();
        Map<String, String> takenNames = new HashMap<>();
        for (StoredTopic topic : tx.read()
                .topics(
                        topics.stream().map(NewTopic::id).toList(),
                        topics.stream().map(NewTopic::name).toList())) {
            versions.put(topic.id(), tx.version());
            takenNames.put(TopicInfo.collisionKey(topic.name()), topic.name());
        }
        tx.entries().get(TopicRestore.STORED).values().stream()
                .filter(TopicRestore::isRunning)
                .forEach(job -> takenNames.putIfAbsent(TopicInfo.collisionKey(job.name()), job.name()));
        Nodes nodes = tx.read().nodes();
        List<StoredTopic> created = new ArrayList<>();
        Map<PartitionId, PartitionInfo> partitions = new LinkedHashMap<>();
        Map<PartitionId, Long> firstOffsets = new LinkedHashMap<>();
        List<CreateTopicResult> results = new ArrayList<>(topics.size());
        for (NewTopic topic : topics) {
            // A known id means that the request is a repeat.
            Long version = versions.get(topic.id());
            if (version == null) {
                String taken = takenNames.putIfAbsent(TopicInfo.collisionKey(topic.name()), topic.name());
                if (taken != null) {
                    results.add(new CreateTopicResult.NameTaken(taken));
                    continue;
                }
                version = tx.nextVersion();
                versions.put(topic.id(), version);
                boolean isLinked = LinkedTopic.of(topic.configs()) != null;
                DeletedName former = tx.entries().get(DeletedName.STORED).get(topic.name());
                TopicStart start = former == null || isLinked ? TopicStart.ZERO : former.next();
                created.add(new StoredTopic(
                        topic.id(),
                        topic.name(),
                        topic.internal(),
                        topic.replicas().size(),
                        start.addTo(topic.configs())));
                NewPartitions all = new NewPartitions(topic.id(), 0, topic.replicas(), !isLinked);
                addNew(partitions, all, start.leaderEpoch(), nodes);
                addFirstOffsets(firstOffsets, all, start);
            }
            results.add(new CreateTopicResult.Created(topic.id(), version));
        }
        if (!created.isEmpty()) {
            tx.add(new TopicsCreated(created));
            tx.add(new PartitionsCreated(partitions));
            tx.add(new MetadataChange.OffsetsInherited(firstOffsets));
            DeletedName.remove(
                    tx.entries(), created.stream().map(StoredTopic::name).toList());
        }
        return results;
    }

    static List<AddPartitionsResult> addPartitions(MetadataTransaction tx, List<NewPartitions> additions) {
        Map<UUID, Integer> counts = new HashMap<>();
        Map<UUID, TopicStart> starts = new HashMap<>();
        for (StoredTopic topic :
                tx.read().topics(additions.stream().map(NewPartitions::topicId).toList(), List.of())) {
            counts.put(topic.id(), topic.partitionCount());
            starts.put(topic.id(), TopicStart.of(topic.configs()));
        }
        Map<UUID, Integer> groupCounts = tx.read()
                .groupCounts(additions.stream()
                        .filter(NewPartitions::initializesOffsets)
                        .map(NewPartitions::topicId)
                        .toList());
        long offsetRoom = NewPartitions.OFFSETS_MAX;
        Map<PartitionId, Long> firstOffsets = new LinkedHashMap<>();
        Nodes nodes = tx.read().nodes();
        Set<UUID> grown = new HashSet<>();
        Map<PartitionId, PartitionInfo> partitions = new LinkedHashMap<>();
        List<AddPartitionsResult> results = new ArrayList<>(additions.size());
        for (NewPartitions added : additions) {
            Integer count = counts.get(added.topicId());
            int groups = groupCounts.getOrDefault(added.topicId(), 0);
            long offsets = (long) groups * added.replicas().size();
            if (count == null) {
                results.add(new AddPartitionsResult.Unknown());
            } else if (count != added.countBefore()) {
                results.add(new AddPartitionsResult.CountDiffers(
                        count, grown.contains(added.topicId()) ? tx.nextVersion() : tx.version()));
            } else if (offsets > offsetRoom) {
                results.add(new AddPartitionsResult.TooManyOffsets(groups));
            } else {
                offsetRoom -= offsets;
                TopicStart start = Objects.requireNonNull(starts.get(added.topicId()));
                addNew(partitions, added, start.leaderEpoch(), nodes);
                addFirstOffsets(firstOffsets, added, start);
                counts.put(added.topicId(), added.countAfter());
                grown.add(added.topicId());
                results.add(new AddPartitionsResult.Added(tx.nextVersion()));
            }
        }
        if (!grown.isEmpty()) {
            tx.add(new PartitionsCreated(partitions));
        }
        if (!firstOffsets.isEmpty()) {
            tx.add(new MetadataChange.OffsetsExtended(firstOffsets));
        }
        return results;
    }

    static List<DeleteTopicResult> delete(MetadataTransaction tx, List<UUID> topicIds, List<DeletedName> names) {
        Set<UUID> existing = new HashSet<>();
        Set<UUID> kept = new HashSet<>();
        for (StoredTopic topic : tx.read().topics(topicIds, List.of())) {
            (DeletionProtection.isOn(topic.configs()) ? kept : existing).add(topic.id());
            if (kept.contains(topic.id()) && PendingDeletion.isIn(topic.configs())) {
                // It was protected during its last upload, and must accept records again.
                tx.add(new MetadataChange.TopicConfigsChanged(
                        List.of(topic.withConfigs(PendingDeletion.removeFrom(topic.configs())))));
            }
        }
        if (!existing.isEmpty()) {
            Set<UUID> continued = names.stream()
                    .filter(each -> !each.next().equals(TopicStart.ZERO))
                    .map(DeletedName::formerId)
                    .collect(Collectors.toUnmodifiableSet());
            tx.add(new TopicsDeleted(Set.copyOf(existing), continued));
        }
        if (!names.isEmpty()) {
            List<DeletedName> deleted = names.stream()
                    .filter(each -> existing.contains(each.formerId()))
                    .toList();
            DeletedName.store(tx.entries(), deleted);
            DeletedTopicIds.add(tx.entries(), deleted);
        }
        List<DeleteTopicResult> results = new ArrayList<>(topicIds.size());
        for (UUID id : topicIds) {
            // An id that is listed twice is unknown the second time.
            results.add(
                    existing.remove(id)
                            ? new DeleteTopicResult.Deleted(tx.version())
                            : kept.contains(id) ? new DeleteTopicResult.Protected() : new DeleteTopicResult.Unknown());
        }
        return results;
    }

    static void addNew(Map<PartitionId, PartitionInfo> partitions, NewPartitions added, int leaderEpoch, Nodes nodes) {
        int index = added.countBefore();
        for (List<Integer> replicas : added.replicas()) {
            partitions.put(
                    new PartitionId(added.topicId(), index),
                    PartitionRules.created(index, replicas, nodes::isInactive).withEpochsSkipped(leaderEpoch));
            index++;
        }
    }

    private static void addFirstOffsets(Map<PartitionId, Long> offsets, NewPartitions added, TopicStart start) {
        if (added.initializesOffsets()) {
            IntStream.range(added.countBefore(), added.countAfter())
                    .forEach(index -> offsets.put(new PartitionId(added.topicId(), index), start.offset(index)));
        }
    }

    /** Returns the number of topics that it has marked. */
    static int beginDeletion(MetadataTransaction tx, List<UUID> topicIds, PendingDeletion mark) {
        List<StoredTopic> marked = tx.read().topics(topicIds, List.of()).stream()
                .filter(topic -> !PendingDeletion.isIn(topic.configs()) && !DeletionProtection.isOn(topic.configs()))
                .map(topic -> topic.withConfigs(mark.addTo(topic.configs())))
                .toList();
        if (!marked.isEmpty()) {
            tx.add(new MetadataChange.TopicConfigsChanged(marked));
        }
        return marked.size();
    }
}
