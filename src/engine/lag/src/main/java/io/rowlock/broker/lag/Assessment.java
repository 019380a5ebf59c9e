package io.rowlock.broker.lag;

import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStatus.Activity;
import io.rowlock.broker.consumer.ConsumerStatus.Lag;
import io.rowlock.broker.consumer.ConsumerStatus.Mark;
import io.rowlock.protocol.message.DescribeConsumersResponse.PartitionBacklog;
import io.rowlock.protocol.message.InspectOffsetsResponse.OffsetInspection;
import io.rowlock.protocol.message.InspectOffsetsResponse.PartitionInspection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes one consumer's status from its last one, its progress, and what the leaders have reported. It does no I/O. */
final class Assessment {

    /** Longer than the usual interval of Flink's checkpoints. */
    private static final long RUNNING_MILLIS = Duration.ofMinutes(2).toMillis();

    /** The end of the year 9999. PostgreSQL cannot show every timestamp that a producer can send. */
    private static final long MILLIS_MAX = 253_402_300_799_999L;

    /**
     * What the leaders have reported about a topic. A partition is missing if its leader has not responded.
     *
     * <p>An application commits offset 100 and trims the topic there. A survey that read the offset before the log start would see
     * a loss, and one that read the log end first could see an offset beyond the end.
     *
     * @param before from before the progress was read
     * @param after from afterwards, with the offsets of {@link #offsetToInspect}
     */
    record Partitions(int count, Map<Integer, PartitionInspection> before, Map<Integer, Inspected> after) {}

    /** @param offsets by the requested offset */
    record Inspected(PartitionInspection partition, Map<Long, OffsetInspection> offsets) {
        static Inspected of(PartitionInspection partition) {
            return new Inspected(
                    partition,
                    partition.offsets().stream().collect(Collectors.toMap(OffsetInspection::offset, each -> each)));
        }
    }

    /** Offsets that were deleted before the consumer committed them. The end is exclusive. */
    record Skipped(int partition, long first, long end) {}

    /**
     * @param skipped what this survey has found to be lost
     * @param backlogs only if the survey is not stored
     */
    record Result(ConsumerStatus status, List<Skipped> skipped, boolean temporary, List<PartitionBacklog> backlogs) {}

    /** @param elapsedMillis since the previous status. 0 for a survey that is not stored */
    record Time(long nowMillis, long elapsedMillis) {}

    private final ConsumerProgress progress;
    private final @Nullable ConsumerStatus previous;
    private final Map<Integer, Mark> previousMarks;
    private final long committedBefore;
    private final TopicSettings settings;
    private final Time time;
    private final Activity activity;
    private final Map<Integer, Mark> marks = new TreeMap<>();
    private final List<Skipped> skipped = new ArrayList<>();
    private final List<PartitionBacklog> backlogs = new ArrayList<>();
    private long unread;
    private boolean complete = true;
    private long oldestMillis = Long.MAX_VALUE;
    private long ageStartMillis = Long.MAX_VALUE;
    private int sizePercent;
    private int beyondEnd;

    private Assessment(
            ConsumerProgress progress, @Nullable ConsumerStatus previous, TopicSettings settings, Time time) {
        this.progress = progress;
        this.previous = previous;
        this.previousMarks = previous == null ? Map.of() : previous.marks();
        this.committedBefore =
                previousMarks.values().stream().filter(Mark::isCommitted).count();
        this.settings = settings;
        this.time = time;
        this.activity = activity();
    }

    /** A consumer without an offset in a partition has all its records ahead. */
    static long offsetToInspect(ConsumerProgress progress, @Nullable ConsumerStatus previous, int partition) {
        long offset = progress.offsets().getOrDefault(partition, 0L);
        Mark mark = previous == null ? null : previous.marks().get(partition);
        return mark != null && mark.offset() == offset && progress.offsets().containsKey(partition)
                ? mark.nextRecord()
                : offset;
    }

    static Result of(
            ConsumerProgress progress,
            @Nullable ConsumerStatus previous,
            TopicSettings settings,
            Partitions partitions,
            String deadLetterTopic,
            Time time) {
        Assessment assessment = new Assessment(progress, previous, settings, time);
        for (int index = 0; index < partitions.count(); index++) {
            assessment.add(
                    index, partitions.before().get(index), partitions.after().get(index));
        }
        boolean delaysRecords = progress.delaysRecords(settings.retentionConsumers());
        return new Result(
                new ConsumerStatus(
                        progress.id(),
                        progress.group(),
                        delaysRecords || progress.delaysTombstones(settings.retentionConsumers()),
                        deadLetterTopic,
                        assessment.activity,
                        assessment.lag(delaysRecords),
                        assessment.marks),
                assessment.skipped,
                progress.isTemporary(),
                assessment.backlogs);
    }

    private Activity activity() {
        if (previous == null) {
            return new Activity(isActive(-1), 0, shown(progress.committedAtMillis()), 0);
        }
        Activity last = previous.activity();
        long advance = previous.lag().inboxRecords() - progress.waiting().records();
        boolean moved = false;
        for (Map.Entry<Integer, Long> each : progress.offsets().entrySet()) {
            Mark mark = previousMarks.get(each.getKey());
            if (mark != null && mark.isCommitted() && mark.offset() != each.getValue()) {
                moved = true;
                advance += each.getValue() - mark.offset();
            }
        }
        if (progress.id().kind() == ConsumerKind.INBOX) {
            // The nodes move its offsets, but only its workers make progress.
            moved = advance > 0;
        }
        boolean hasNoMembers =
                !progress.active() && !last.active() && !progress.id().kind().isSink();
        long runningUntil = moved ? time.nowMillis() + RUNNING_MILLIS : last.runningUntilMillis();
        long progressMillis = moved ? time.nowMillis() : Math.max(last.progressMillis(), firstCommit());
        return new Activity(
                isActive(progressMillis),
                hasNoMembers ? runningUntil : 0,
                progressMillis,
                time.elapsedMillis() == 0
                        ? last.recordsPerSecond()
                        : Math.round(10_000.0 * Math.max(0, advance) / time.elapsedMillis()) / 10.0);
    }

    /** The workers of an inbox leave no trace but their progress, so they count as missing while records wait without it. */
    private boolean isActive(long progressMillis) {
        return progress.active()
                && (progress.waiting().records() == 0
                        || (progressMillis >= 0 && time.nowMillis() - progressMillis < RUNNING_MILLIS));
    }

    /** A commit that repeats an offset is no progress, but the first one in a partition is. */
    private long firstCommit() {
        return progress.offsets().size() > committedBefore ? shown(progress.committedAtMillis()) : -1;
    }

    private void add(int index, @Nullable PartitionInspection before, @Nullable Inspected after) {
        Long offset = progress.offsets().get(index);
        Mark last = previousMarks.get(index);
        if (progress.isTemporary() && offset != null && last != null && last.lost() && offset >= last.deletedEnd()) {
            skipped.add(new Skipped(index, last.nextRecord(), last.deletedEnd()));
        }
        long from = offsetToInspect(progress, previous, index);
        OffsetInspection next = after == null ? null : after.offsets().get(from);
        if (after == null || next == null) {
            complete = false;
            if (offset != null) {
                marks.put(
                        index,
                        last != null && last.offset() == offset ? last : new Mark(offset, offset, -1, -1, false));
            } else if (last != null && !last.isCommitted()) {
                marks.put(index, last);
            }
            return;
        }
        PartitionInspection partition = after.partition();
        boolean waits = next.nextRecord() < partition.lastStableOffset();
        unread += Math.max(0, partition.highWatermark() - next.nextRecord());
        if (next.timestampMs() >= 0) {
            ageStartMillis = Math.min(ageStartMillis, next.timestampMs());
            oldestMillis = Math.min(oldestMillis, timestampOf(next));
        }
        if (time.elapsedMillis() == 0) {
            backlogs.add(backlog(partition, next));
        }
        sizePercent = Math.max(sizePercent, next.sizePercent());
        if (offset != null) {
            beyondEnd += offset > partition.logEndOffset() ? 1 : 0;
            put(index, last, mark(offset, last, from, before, partition, waits ? next.nextRecord() : -1));
        } else if (progress.isPermanentGroup()) {
            put(index, last, markWithoutCommit(last, before, partition, next.nextRecord()));
        }
    }

    /** A record without a timestamp counts from its arrival. */
    private static long timestampOf(OffsetInspection next) {
        return next.recordTimestampMs() >= 0 ? next.recordTimestampMs() : next.timestampMs();
    }

    private PartitionBacklog backlog(PartitionInspection partition, OffsetInspection next) {
        boolean hasLag = next.nextRecord() < partition.highWatermark();
        long age = next.timestampMs() < 0 ? -1 : Math.max(0, time.nowMillis() - timestampOf(next));
        PartitionBacklog backlog = new PartitionBacklog()
                .setIndex(partition.index())
                .setFirstOffset(next.nextRecord())
                .setLagMs(hasLag ? age : 0)
                .setAwaitsTransaction(hasLag && next.nextRecord() == partition.lastStableOffset());
        partition.failures().stream()
                .filter(each -> each.groupId().equals(progress.group()) && each.offset() >= next.nextRecord())
                .forEach(each -> backlog.setFailingOffset(each.offset())
                        .setFailingSinceMs(each.sinceMs())
                        .setFailure(each.cause()));
        return backlog;
    }

    /**
     * Lists each lost offset once, so that an acknowledged loss does not return. Nobody returns to a temporary group, so its loss counts
     * only if it skips the records.
     */
    private void put(int index, @Nullable Mark last, Mark mark) {
        marks.put(index, mark);
        long first = last != null && last.lost() ? Math.max(mark.nextRecord(), last.deletedEnd()) : mark.nextRecord();
        if (mark.lost() && first < mark.deletedEnd() && !progress.isTemporary()) {
            skipped.add(new Skipped(index, first, mark.deletedEnd()));
        }
    }

    /**
     * A group that has committed elsewhere may have started at the end here, so only later records wait for it. One that has never
     * committed has all records ahead, and is not known to lose any.
     */
    private Mark markWithoutCommit(
            @Nullable Mark last, @Nullable PartitionInspection before, PartitionInspection after, long firstRecord) {
        boolean continues = last != null
                && !last.isCommitted()
                && (committedBefore > 0 || progress.offsets().isEmpty());
        Mark same = continues ? last : null;
        long from = progress.offsets().isEmpty()
                ? firstRecord
                : same == null ? after.lastStableOffset() : same.nextRecord();
        return mark(-1, same, from, before, after, from < after.lastStableOffset() ? from : -1);
    }

    /** @param waiting the offset of the record that waits, or -1 */
    private Mark mark(
            long offset,
            @Nullable Mark last,
            long from,
            @Nullable PartitionInspection before,
            PartitionInspection after,
            long waiting) {
        Mark same = last != null && last.offset() == offset ? last : null;
        long waited = -1;
        if (waiting >= 0) {
            boolean running = activity.isRunning(time.nowMillis());
            waited = same == null || same.waitedMillis() < 0
                    ? 0
                    : same.waitedMillis() + (running ? time.elapsedMillis() : 0);
        }
        if (after.logStartOffset() <= from) {
            // An unclean election can lower the end, so a mark never lies beyond it.
            long clear = waiting >= 0 ? waiting : Math.max(offset, after.lastStableOffset());
            return new Mark(offset, clear, waited, -1, false);
        }
        // Before the first survey, a single deleted offset was most likely the marker of the last transaction.
        if (same == null && after.logStartOffset() == offset + 1) {
            return new Mark(offset, offset + 1, waited, -1, false);
        }
        if (before == null || before.logStartOffset() <= from) {
            return same != null ? same : new Mark(offset, from, waited, -1, false);
        }
        boolean wasBehind = last != null && (last.deletedEnd() >= 0 || (same != null && same.waitedMillis() >= 0));
        return new Mark(offset, from, waited, before.logStartOffset(), wasBehind);
    }

    private Lag lag(boolean delaysRecords) {
        long expiresAt = -1;
        int percent = sizePercent;
        if (ageStartMillis != Long.MAX_VALUE && settings.cleanupDelete() && settings.retentionMs() >= 0) {
            double limit = (double) settings.retentionMs()
                    + (delaysRecords ? settings.retentionConsumers().maxMillis() : 0);
            expiresAt = shown((long) (ageStartMillis + limit));
            percent = Math.max(
                    percent, (int) Math.min(100, 100.0 * (time.nowMillis() - ageStartMillis) / Math.max(1, limit)));
        }
        ConsumerProgress.Waiting inbox = progress.waiting();
        long since = inbox.oldestMillis() >= 0 ? Math.min(oldestMillis, inbox.oldestMillis()) : oldestMillis;
        return new Lag(
                complete ? Math.max(0, unread - progress.completed()) + inbox.records() : -1,
                inbox.records(),
                since == Long.MAX_VALUE ? -1 : shown(since),
                expiresAt,
                percent,
                beyondEnd);
    }

    private static long shown(long millis) {
        return Math.max(-1, Math.min(millis, MILLIS_MAX));
    }
}
