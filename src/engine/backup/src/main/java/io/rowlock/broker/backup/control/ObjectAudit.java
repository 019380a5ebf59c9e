package io.rowlock.broker.backup.control;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.KeyRange;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.backup.AuditState;
import io.rowlock.broker.cluster.image.PartitionId;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches one {@link KeyRange} before each manifest for listed objects that are missing. One search may run at a time.
 *
 * <p>The metadata entry {@code backup} has the position of the search and the damaged partitions, so another node can
 * continue it.
 */
final class ObjectAudit {

    /** A later pass finds the others. */
    private static final int DAMAGED_MAX = 2_000;

    /** @param failure why the range could not be checked, or null */
    record Result(AuditState state, @Nullable String failure) {}

    private Map<Extent, Integer> completePages = Map.of();

    /** Blocks. A failure does not keep the next manifest from being written. */
    Result advance(Bucket bucket, Manifest manifest, AuditState before) {
        Set<PartitionId> damaged = new HashSet<>(before.damaged());
        List<PartitionId> partitions = manifest.partitions().keySet().stream()
                .sorted(Comparator.comparing(PartitionId::topicId).thenComparingInt(PartitionId::index))
                .toList();
        try {
            KeyRange range = new KeyRange(bucket, bucket.keys().partitions(), before.cursor(), completePages);
            for (PartitionId id : partitions) {
                if (damaged.size() < DAMAGED_MAX
                        && !range.missing(id, manifest.listing(id).index().extents())
                                .isEmpty()) {
                    damaged.add(id);
                }
            }
            completePages = range.completePages();
            return new Result(
                    new AuditState(range.next(), damaged),
                    damaged.size() < DAMAGED_MAX ? null : "at least " + DAMAGED_MAX + " partitions lack objects");
        } catch (IOException e) {
            return new Result(
                    new AuditState(before.cursor(), damaged), "the objects cannot be verified: " + e.getMessage());
        }
    }
}
