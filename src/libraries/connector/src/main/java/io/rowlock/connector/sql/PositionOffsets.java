package io.rowlock.connector.sql;

import static io.rowlock.connector.sql.PartitionClaims.ids;
import static io.rowlock.connector.sql.PartitionClaims.stillAssigned;

import io.rowlock.client.Admin;
import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.GroupConfig;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.TopicPartition;
import io.rowlock.positions.Positions;
import io.rowlock.positions.StoredPositions;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Keeps a group's positions and its committed offsets in line: reconciles them at a load, and mirrors the positions afterwards. Confined to the client's event loop. */
final class PositionOffsets {

    private final Database database;
    private final String group;
    private final boolean hasDefaultStart;
    private final Admin admin;
    private final Executor loop;
    private final Map<TopicPartition, OffsetAndMetadata> mirrored = new HashMap<>();
    private boolean isMirrored;

    PositionOffsets(Database database, ConsumerConfig consumer, Admin admin, Executor loop) {
        GroupConfig member = Objects.requireNonNull(consumer.group());
        this.database = database;
        this.group = member.id();
        this.hasDefaultStart = consumer.autoOffsetReset() == OffsetReset.AUTO && !member.isTemporary();
        this.admin = admin;
        this.loop = loop;
    }

    /** Returns where paused partitions continue. The group has those offsets by then. */
    Uni<Map<TopicPartition, OffsetAndMetadata>> load(Consumer consumer, List<PartitionClaims> paused) {
        Set<TopicPartition> ids = ids(paused);
        Set<TopicPartition> changed =
                ids(paused.stream().filter(PartitionClaims::hasChangedTopic).toList());
        return database.inOwnTransaction(session -> StoredPositions.read(session, new PositionTypes(group), ids))
                .call(stored -> changed.isEmpty()
                        ? Uni.createFrom().voidItem()
                        : admin.earliestOffsets(changed).invoke(stored::moveIfNotBeyond))
                .chain(stored -> consumer.committed(ids)
                        .chain(committed -> firstOffsets(consumer, paused, stored, committed)
                                .chain(first -> starts(consumer, paused, stored, committed, first))));
    }

    /** Selects the start of each partition that has neither a position nor a committed offset. */
    private Uni<Map<TopicPartition, OffsetAndMetadata>> firstOffsets(
            Consumer consumer,
            List<PartitionClaims> paused,
            StoredPositions<TopicPartition, OffsetAndMetadata> stored,
            Map<TopicPartition, OffsetAndMetadata> committed) {
        Set<TopicPartition> fresh = paused.stream()
                .filter(each -> each.rewindOffset == PartitionClaims.NO_OFFSET && !each.tracker.isRevoked())
                .map(each -> each.id)
                .filter(id -> !committed.containsKey(id) && !stored.has(id))
                .collect(Collectors.toSet());
        // In the cluster's database, the position of a member that has just started looks like an offset of another
        // client. The consumer would conclude that the group has skipped the topic's history.
        boolean startsAtFirstRecord = hasDefaultStart && !stored.isMirrored() && !fresh.isEmpty();
        return (startsAtFirstRecord ? admin.earliestOffsets(fresh) : consumer.resetOffsets(fresh))
                .map(offsets -> offsets.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> new OffsetAndMetadata(each.getValue(), -1, Positions.TAG))));
    }

    /** Commits the first offsets before any record is delivered. Otherwise a restart with {@code latest} would skip records. */
    private Uni<Map<TopicPartition, OffsetAndMetadata>> starts(
            Consumer consumer,
            List<PartitionClaims> paused,
            StoredPositions<TopicPartition, OffsetAndMetadata> stored,
            Map<TopicPartition, OffsetAndMetadata> committed,
            Map<TopicPartition, OffsetAndMetadata> first) {
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>(committed);
        all.putAll(first);
        return stored.isMirrored()
                ? reconcile(consumer, paused, stored, all)
                : commit(consumer, first).replaceWith(all);
    }

    /** Stores first offsets and an operator's resets, and then commits the stored positions with the tag. */
    private Uni<Map<TopicPartition, OffsetAndMetadata>> reconcile(
            Consumer consumer,
            List<PartitionClaims> paused,
            StoredPositions<TopicPartition, OffsetAndMetadata> stored,
            Map<TopicPartition, OffsetAndMetadata> committed) {
        return database.inOwnTransaction(session -> stored.applyResets(session, committed))
                .emitOn(loop)
                .call(starts -> {
                    isMirrored = true;
                    // After a revocation, the commit could overwrite a reset that was made meanwhile.
                    starts.keySet().retainAll(ids(stillAssigned(paused)));
                    return commit(consumer, starts);
                });
    }

    Uni<Void> mirror(Consumer consumer, List<PartitionClaims> partitions) {
        Map<TopicPartition, OffsetAndMetadata> due = new HashMap<>();
        for (PartitionClaims partition : partitions) {
            OffsetAndMetadata position = partition.position();
            if (isMirrored && position != null && !position.equals(mirrored.get(partition.id))) {
                due.put(partition.id, position);
            }
        }
        return commit(consumer, due);
    }

    private Uni<Void> commit(Consumer consumer, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return offsets.isEmpty()
                ? Uni.createFrom().voidItem()
                : consumer.commit(offsets).invoke(() -> mirrored.putAll(offsets));
    }
}
