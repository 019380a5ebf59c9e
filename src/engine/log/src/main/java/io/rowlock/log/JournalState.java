package io.rowlock.log;

import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.journal.Journal;
import io.rowlock.log.journal.JournalCommit;
import io.rowlock.log.journal.JournaledSegment;
import io.rowlock.log.journal.SegmentWrite;
import io.rowlock.log.segment.ActiveSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** One log's entries in the {@link Journal}. Confined to the partition's owner thread. */
final class JournalState {

    /** A journaled write that is not confirmed yet. */
    private record Pending(JournalCommit commit, long startOffset, long endOffset) {}

    /** Voids the entries of a segment. Blocks on the disk. Any thread. */
    interface Release {
        Release NOTHING = () -> {};

        void run() throws IOException;
    }

    private final @Nullable Journal journal;
    private final Path directory;
    private final Queue<Pending> pending = new ArrayDeque<>(2);
    private @Nullable JournaledSegment segment;

    JournalState(@Nullable Journal journal, Path directory) {
        this.journal = journal;
        this.directory = directory;
    }

    /** Copies a written group into the journal. Returns false if the segment file must be synced instead. */
    boolean append(StagedGroup group, int durablePosition, long startOffset, long endOffset) {
        ActiveSegment active = group.segment();
        if (journal == null || !journal.accepts(active.file(), group.bytes())) {
            return false;
        }
        if (segment == null || segment.baseOffset() != active.baseOffset()) {
            segment = journal.newSegment(directory, active.baseOffset(), active.file());
        }
        JournalCommit commit = journal.append(
                segment,
                new SegmentWrite(active.file(), durablePosition, group.position(), group.batches(), group.bytes()));
        if (commit != null) {
            pending.add(new Pending(commit, startOffset, endOffset));
        }
        return commit != null;
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Returns how far the committed entries extend the durable prefix that ends at {@code durableEndOffset}. */
    long confirm(long durableEndOffset) throws IOException {
        long end = durableEndOffset;
        for (Pending next = pending.peek(); next != null; next = pending.peek()) {
            if (next.endOffset() > end) {
                if (!next.commit().isDone() || next.startOffset() > end) {
                    break;
                }
                next.commit().requireSuccess();
                end = next.endOffset();
            }
            pending.remove();
        }
        return end;
    }

    /** Stops waiting for commits. The next sync of the segment file confirms what remains of their records. */
    void clearPending() {
        pending.clear();
    }

    /** Returns the release of a segment that has rolled. It must be done before compaction may replace the file. */
    Release releaseIfRolled(long activeBaseOffset) {
        JournaledSegment last = segment;
        Journal holder = journal;
        return holder == null || last == null || last.baseOffset() == activeBaseOffset
                ? Release.NOTHING
                : () -> holder.release(last);
    }

    /** Whether a replay could still write to a segment that {@code replacement} replaces. */
    boolean hasEntriesFor(SegmentReplacement replacement) {
        return journal != null
                && segment != null
                && replacement.replaces(segment.baseOffset())
                && journal.hasEntries(segment);
    }

    /** Ends the incarnation before a truncation. Blocks on the disk. */
    void release() throws IOException {
        if (journal != null && segment != null) {
            journal.release(segment);
            segment = null;
        }
    }

    /** Call before the log's files are closed. */
    void onClose() {
        pending.clear();
        if (journal != null && segment != null) {
            journal.onLogClosed(segment);
        }
    }
}
