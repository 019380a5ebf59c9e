package io.rowlock.broker.link.copy;

import io.rowlock.broker.cluster.link.CopyHistory.SourceEpoch;
import io.rowlock.broker.link.source.SourceOffsets.Result;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.link.source.SourceTopics.Leader;
import io.rowlock.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the source's responses whether a local log is a prefix of the source leader's. Confined to the link's
 * executor.
 *
 * <p>Without the epoch, the check compares the last batch by its offsets and its checksum. If compaction or an erasure
 * has rewritten either batch, its producer, sequence and timestamp replace the checksum. A missing batch stops the
 * partition after 30 s, and one that compaction has removed stops it at once.
 */
final class PrefixCheck {

    /** What the copy does next. */
    enum Action {
        FETCH,
        CHECK_EPOCH,
        /** Repeats the same request. */
        WAIT,
        /** Starts again with new metadata. */
        RETRY,
        STOP
    }

    record Verdict(Action action, String cause) {
        static final Verdict VERIFIED = new Verdict(Action.FETCH, "");
        static final Verdict NEEDS_EPOCH = new Verdict(Action.CHECK_EPOCH, "");
    }

    /** A new leader's high watermark may trail its log for a while, so a missing record counts as truncated only after this time. */
    private static final long MISSING_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    private long sourceSinceNanos;

    private int lastSourceEpoch;

    private @Nullable LastBatch lastBatch;

    private long comparingSinceNanos;

    private int leaderEpoch = Leader.NONE.epoch();
    private final CopyContext context;
    private final String topic;
    private final boolean hasTopicId;

    PrefixCheck(CopyContext context, String topic, boolean hasTopicId) {
        this.context = context;
        this.topic = topic;
        this.hasTopicId = hasTopicId;
    }

    void onLeader(Leader source) {
        leaderEpoch = source.epoch();
        sourceSinceNanos = context.nowNanos();
    }

    /** Returns whether the epoch of the last local record suffices for the check. */
    boolean begin(@Nullable SourceEpoch last) {
        lastSourceEpoch = last != null
                        && last.sourceEpoch() >= 0
                        && leaderEpoch >= 0
                        && last.timeline() == context.history().timeline()
                ? last.sourceEpoch()
                : -1;
        return lastSourceEpoch >= 0 && hasTopicId;
    }

    int lastSourceEpoch() {
        return lastSourceEpoch;
    }

    void expect(LastBatch batch) {
        lastBatch = batch;
        comparingSinceNanos = context.nowNanos();
    }

    Verdict onEpochEnd(Result result, long end) {
        return result.epoch() == lastSourceEpoch && result.offset() >= end ? Verdict.VERIFIED : diverged(end);
    }

    /** Without the epoch, only time tells a broker that is cut off from a truncation. */
    Verdict onShorterLog(long end) {
        return lastSourceEpoch < 0 && !hasSettledLeader()
                ? new Verdict(Action.RETRY, "the source's log ends before the last copied record")
                : diverged(end);
    }

    Verdict onBatch(@Nullable RecordBatch batch, long end, boolean isCompacted) {
        if (batch == null) {
            return context.nowNanos() - comparingSinceNanos < MISSING_NANOS_MAX
                    ? new Verdict(
                            Action.WAIT,
                            "the source has not returned its record at offset " + (end - 1)
                                    + ", which is the last one here")
                    : diverged(end);
        }
        boolean matches = Objects.requireNonNull(lastBatch).matches(batch);
        boolean mayBeCompacted = batch.baseOffset() >= end || isCompacted;
        if (!matches && !mayBeCompacted) {
            return diverged(end);
        }
        if (lastSourceEpoch >= 0) {
            return Verdict.NEEDS_EPOCH;
        }
        return matches
                ? Verdict.VERIFIED
                : new Verdict(
                        Action.STOP,
                        "the copy cannot be verified, because the source has compacted or replaced the batch at offset "
                                + (end - 1) + ". " + SourceTopics.remedy(topic));
    }

    /** A broker that is cut off from the source reports an old log. Without topic ids, its lower epoch may also be a new topic's. */
    Verdict diverged(long end) {
        boolean mayBeRecreated = !hasTopicId && hasSettledLeader();
        return lastSourceEpoch > leaderEpoch && !mayBeRecreated
                ? new Verdict(Action.RETRY, "the source names a leader from before the last copied record")
                : new Verdict(
                        Action.STOP,
                        "the source no longer has the record at offset " + (end - 1)
                                + " that was copied. It has truncated its log,"
                                + " as after an unclean election, or re-created the topic. "
                                + SourceTopics.remedy(topic));
    }

    private boolean hasSettledLeader() {
        return context.nowNanos() - sourceSinceNanos > MISSING_NANOS_MAX;
    }
}
