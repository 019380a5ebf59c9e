package io.rowlock.broker.cluster.loss;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The offsets that a partition leaves out after an election, a restore or a failover that may have lost records.
 *
 * <p>A consumer has read up to offset 200, and the new leader's log ends at 100. If new records took the offsets from 100 on, a consumer
 * that does not check leader epochs would skip a hundred of them.
 *
 * <p>A restore or a failover affects every partition. Its gap is therefore deferred until the next record, so that an idle partition
 * shows no lag, and an empty one stays empty.
 *
 * @param lastEpoch the partition's leader epoch before the election, or -1 if the gap is deferred
 * @param floor no new record gets a lower offset
 */
public record OffsetGap(int lastEpoch, long floor) {

    /** Covers the records that were acknowledged after the former leader last reported its high watermark, or after the last backup. */
    public static final long MARGIN = 1_000_000;

    public static final OffsetGap NONE = new OffsetGap(-1, 0);

    private static final Layout<OffsetGap> VALUE = Layout.of(f ->
            new OffsetGap(f.field("lastEpoch", INT, OffsetGap::lastEpoch), f.field("floor", LONG, OffsetGap::floor)));

    public static final EntryKind<Map<PartitionId, OffsetGap>> STORED = new EntryKind<>(
            "offset-gap",
            rows -> rows.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            row -> PartitionId.FIELDS.decode(row.getKey()), row -> VALUE.decode(row.getValue()))));

    /** The gap of a further election. The partition may have had records above this one that no leader has reported. */
    public OffsetGap next(int epoch, long reportedHighWatermark) {
        return new OffsetGap(epoch, Math.max(floor, reportedHighWatermark) + MARGIN);
    }

    /** The gap of a restore or a failover. It starts above this one, for the same reason as in {@link #next}. */
    public OffsetGap deferred(long knownEnd) {
        return next(-1, knownEnd);
    }

    public boolean isDeferred() {
        return lastEpoch < 0;
    }

    /**
     * Returns the offset at which a leader continues its log. A restored database has an outdated report, so the log's own end counts too.
     *
     * @param epochOfLastBatch negative for an empty log
     */
    public long nextOffset(long logEnd, int epochOfLastBatch) {
        boolean endsBeforeElection = epochOfLastBatch >= 0 && epochOfLastBatch <= lastEpoch;
        return endsBeforeElection || logEnd < floor ? Math.max(floor, logEnd + MARGIN) : logEnd;
    }

    public static void store(EntryEditor entries, Map<PartitionId, OffsetGap> gaps, Set<PartitionId> removed) {
        entries.update(
                STORED,
                gaps.entrySet().stream()
                        .collect(Collectors.toMap(
                                each -> PartitionId.FIELDS.encode(each.getKey()),
                                each -> VALUE.encode(each.getValue()))),
                removed.stream().map(PartitionId.FIELDS::encode).collect(Collectors.toSet()));
    }
}
