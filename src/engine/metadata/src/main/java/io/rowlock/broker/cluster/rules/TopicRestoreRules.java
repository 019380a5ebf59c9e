package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.KeptOffsets;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Ends a {@link TopicRestore}. One transaction creates the topic and its group offsets, so no consumer can find one without the other. */
final class TopicRestoreRules {
    private TopicRestoreRules() {}

    static void finish(MetadataTransaction tx, TopicRestore job, NewTopic topic, @Nullable List<SavedOffset> backedUp) {
        TransactionEntries entries = tx.entries();
        if (!job.isCurrent(entries.get(TopicRestore.STORED)) || entries.get(ProducerIdFloor.STORED) != job.timeline()) {
            return;
        }
        KeptOffsets kept = tx.read().keptOffsets(job.formerId());
        if (kept != null && !kept.openSessions().isEmpty()) {
            job.delay(
                    entries,
                    "the PostgreSQL sessions " + kept.openSessions()
                            + " called rowlock.consume before the deletion. End their transactions");
            return;
        }
        List<StoredTopic> taken = tx.read().topics(List.of(topic.id()), List.of(topic.name()));
        if (!taken.isEmpty()) {
            if (taken.get(0).id().equals(job.replaces())) {
                job.delay(entries, "");
            } else {
                job.fail(entries, "another topic has taken its name. Restore it with --replace or --as");
            }
            return;
        }
        RestoredTopic origin = Objects.requireNonNull(RestoredTopic.of(topic.configs()));
        create(tx, topic, origin.firstEpoch());
        List<SavedOffset> offsets = kept == null ? Objects.requireNonNullElse(backedUp, List.of()) : kept.offsets();
        tx.add(new MetadataChange.OffsetsRestored(offsets.stream()
                .filter(each -> each.partition() < topic.replicas().size())
                .map(each -> each.inTopic(topic.id()).atMost(origin.end(each.partition())))
                .toList()));
        boolean outdated = kept == null
                && (backedUp == null
                        || (!offsets.isEmpty()
                                && tx.read()
                                        .topics(List.of(job.formerId()), List.of())
                                        .isEmpty()));
        List<String> losses = losses(origin, offsets, kept, outdated);
        if (hadSuccessorWithRecords(entries.get(DeletedName.STORED).get(topic.name()), origin)) {
            losses.add(
                    "A consumer in an attached database that has read the re-created topic skips its backlog in the restored one. Reset its positions as docs/manage/backup-and-restore.md#restore-a-topic says. The offsets at the deletion, by group and partition: "
                            + committedByGroup(offsets, origin));
        }
        DeletedName.remove(entries, List.of(topic.name()));
        Loss.report(
                entries,
                losses.stream()
                        .map(message -> new Loss(
                                "the restore of topic " + topic.name(),
                                topic.name(),
                                "Topic " + topic.name() + " is restored. " + message))
                        .toList());
        job.removeFrom(entries);
    }

    /** The loss keeps them, because a consumer that starts overwrites its group's offsets with its positions. */
    private static Map<String, Map<Integer, Long>> committedByGroup(List<SavedOffset> offsets, RestoredTopic origin) {
        Map<String, Map<Integer, Long>> byGroup = new TreeMap<>();
        offsets.stream()
                .filter(each -> each.kind() == SavedOffset.Kind.COMMITTED)
                .forEach(each -> byGroup.computeIfAbsent(each.groupId(), any -> new TreeMap<>())
                        .put(each.partition(), Math.min(each.offset(), origin.end(each.partition()))));
        return byGroup;
    }

    private static boolean hadSuccessorWithRecords(@Nullable DeletedName last, RestoredTopic origin) {
        return last != null
                && last.hadPositions()
                && !last.formerId().equals(origin.formerId())
                && IntStream.range(0, origin.ends().size())
                        .anyMatch(index -> last.next().offset(index) > origin.end(index));
    }

    private static void create(MetadataTransaction tx, NewTopic topic, int epoch) {
        Map<PartitionId, PartitionInfo> partitions = new LinkedHashMap<>();
        TopicRules.addNew(
                partitions,
                new NewPartitions(topic.id(), 0, topic.replicas()),
                epoch,
                tx.read().nodes());
        tx.add(new MetadataChange.TopicsCreated(
                List.of(new StoredTopic(topic.id(), topic.name(), false, partitions.size(), topic.configs()))));
        tx.add(new MetadataChange.PartitionsCreated(partitions));
    }

    private static List<String> losses(
            RestoredTopic origin, List<SavedOffset> offsets, @Nullable KeptOffsets kept, boolean outdated) {
        List<String> losses = new ArrayList<>();
        List<String> ahead = offsets.stream()
                .filter(each -> each.offset() > origin.end(each.partition()))
                .map(SavedOffset::groupId)
                .distinct()
                .sorted()
                .toList();
        if (!ahead.isEmpty()) {
            losses.add("These groups had processed records that the restored topic lacks, and continue at its end: "
                    + ahead);
        }
        if (outdated) {
            losses.add(
                    "PostgreSQL lacks the group offsets of the deletion. The groups continue at those of the last backup if that is intact, and may process records again.");
        }
        if (kept != null && !kept.undecidedGroups().isEmpty()) {
            losses.add(
                    "These groups had an open transaction at the deletion. If it committed, they process its input again: "
                            + kept.undecidedGroups());
        }
        return losses;
    }
}
