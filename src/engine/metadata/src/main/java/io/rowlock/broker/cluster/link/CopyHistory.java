package io.rowlock.broker.cluster.link;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a new leader of a linked partition must know before it continues the copy. The log has this cluster's leader epochs, so it
 * cannot say which of the source's epochs wrote its last batch.
 *
 * @param tombstonesKeptUntil the wall-clock time until which the source keeps every tombstone and marker that the copy lacks, or -1
 * @param epochs the most recent ones, in the order in which they were stored
 */
public record CopyHistory(long tombstonesKeptUntil, List<SourceEpoch> epochs) {

    public static final CopyHistory NONE = new CopyHistory(-1, List.of());

    private static final Layout<Key> KEY =
            Layout.of(f -> new Key(f.field("copyId", ID, Key::copyId), f.field("partition", INT, Key::index)));

    private static final Layout<SourceEpoch> EPOCH = Layout.of(f -> new SourceEpoch(
            f.field("leaderEpoch", INT, SourceEpoch::leaderEpoch),
            f.field("startOffset", LONG, SourceEpoch::startOffset),
            f.field("sourceEpoch", INT, SourceEpoch::sourceEpoch),
            f.field("timeline", LONG, SourceEpoch::timeline),
            f.field("sequence", LONG, SourceEpoch::sequence)));

    private static final Layout<CopyHistory> VALUE = Layout.of(f -> new CopyHistory(
            f.field("tombstonesKeptUntil", LONG, CopyHistory::tombstonesKeptUntil),
            f.rest("epoch", FieldType.joined(' ', EPOCH), CopyHistory::epochs)));

    public static final EntryKind<Map<Key, CopyHistory>> STORED =
            new EntryKind<>("link-epoch", rows -> VALUE.decodeAll(KEY, rows));

    private static final int EPOCHS_MAX = 6;

    /** One partition of one {@link LinkedTopic#copyId}. */
    public record Key(UUID copyId, int index) {
        public List<String> encode() {
            return KEY.encode(this);
        }
    }

    /**
     * A leader's announcement that the batches which it appends from {@code startOffset} on have this epoch in the source. It is stored
     * before the first of them, and applies only to batches of that leader. The announcement of a fenced leader is therefore harmless.
     *
     * @param timeline changes with each restore, which may have lost later announcements
     * @param sequence orders the announcements of one leader, because a write that timed out may commit after the next one
     */
    public record SourceEpoch(int leaderEpoch, long startOffset, int sourceEpoch, long timeline, long sequence) {}

    public CopyHistory {
        epochs = List.copyOf(epochs);
    }

    /** The announcement for the batch at {@code offset}, which the leader in {@code leaderEpoch} appended. Null if it is not stored. */
    public @Nullable SourceEpoch epochAt(int leaderEpoch, long offset) {
        SourceEpoch found = null;
        for (SourceEpoch each : epochs) {
            if (each.leaderEpoch() == leaderEpoch && each.startOffset() <= offset) {
                found = each;
            }
        }
        return found;
    }

    /** Adds what a leader has announced. */
    public CopyHistory merge(CopyHistory news) {
        List<SourceEpoch> merged = new ArrayList<>(epochs);
        for (SourceEpoch added : news.epochs) {
            if (merged.stream()
                    .noneMatch(
                            each -> each.leaderEpoch() == added.leaderEpoch() && each.sequence() >= added.sequence())) {
                merged.add(added);
            }
        }
        return new CopyHistory(
                Math.max(tombstonesKeptUntil, news.tombstonesKeptUntil),
                merged.subList(Math.max(0, merged.size() - EPOCHS_MAX), merged.size()));
    }

    public List<String> encode() {
        return VALUE.encode(this);
    }
}
