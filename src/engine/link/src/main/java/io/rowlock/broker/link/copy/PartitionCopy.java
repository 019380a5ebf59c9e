package io.rowlock.broker.link.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.CopyHistory.SourceEpoch;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.SkippedRecords;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceOffsets;
import io.rowlock.broker.link.source.SourceOffsets.Result;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.link.source.SourceTopics.Leader;
import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.LinkProgressResponse.LedPartition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies one partition for one local leader epoch. Confined to the link's executor.
 *
 * <p>It appends only after it has verified that the local log is a prefix of the source leader's. A leader truncates only an empty log,
 * and requests name the source's leader epoch, so that result holds until the epoch changes. After any failure, it starts again from the
 * local log.
 */
final class PartitionCopy {

    private static final System.Logger LOG = System.getLogger(PartitionCopy.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** A broker with outdated metadata does not know a new topic. Within this time, the link has queried other brokers too. */
    private static final long TOPIC_MISSING_NANOS_MAX = Duration.ofSeconds(2).toNanos();

    /** What the copy needs next. A verified copy becomes unverified only by a restart or a stop. */
    enum Step {
        /** Waits for the local log, for a leader in the source, or for a retry, and has not verified the log. */
        PREPARE(false),
        /** Needs the end of its last batch's epoch in the source. */
        CHECK_EPOCH(false),
        /** Needs the source's batch at its last offset, because it does not know that epoch, or the source has no topic ids. */
        CHECK_BATCH(false),
        /** Needs the source's log start, because the batch to check is out of range. */
        CHECK_START(false),
        FETCH(true),
        /** Needs the source's log start, because the offset to fetch is out of range. */
        FIND_START(true),
        /** Waits for the local log, for PostgreSQL, or for a retry, and has verified the log. */
        BUSY(true),
        /** Waits for an operator, or for another leader in the source. */
        STOPPED(false);

        /** Whether the local log is known to be a prefix of the source leader's. */
        private final boolean verified;

        Step(boolean verified) {
            this.verified = verified;
        }
    }

    private final CopyContext context;
    private final Partition partition;
    private final int leaderEpoch;
    private final LinkedTopic link;
    private final SourcePartition id;
    private final CopyHistory.Key key;
    private final TombstoneDeadline tombstones;
    private final CopyProblem problem;
    private final LogStarts starts;
    private final PrefixCheck prefix;

    private Leader source = Leader.NONE;
    private Step step = Step.PREPARE;

    /** Empty while the source's metadata has the topic. */
    private OptionalLong topicMissingSinceNanos = OptionalLong.empty();

    /** Raised at each restart, so that the results of earlier calls are dropped. */
    private int attempt;

    /** The log end offset after the appends that are under way. */
    private long end;

    /** Above {@link #end} if the source has deleted the records between them. */
    private long fetchOffset;

    /** The stored announcement that covers the next batch, if it has that epoch. */
    private @Nullable SourceEpoch announced;

    /** The source's log start at a time when the copy was empty. Protection does not cover the earlier records of its first batch. */
    private long initialStart;

    // These calls run beside the steps, and outlast a restart.
    private boolean raisingStart;
    private boolean storingDeadline;

    PartitionCopy(CopyContext context, Partition partition, int leaderEpoch, LinkedTopic link) {
        this.context = context;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.link = link;
        this.id = new SourcePartition(partition.key().topic(), partition.key().index());
        this.key = new CopyHistory.Key(link.copyId(), id.index());
        this.starts = new LogStarts(context.environment(), partition);
        this.prefix = new PrefixCheck(context, id.topic(), !link.sourceTopicId().equals(SourceTopics.NO_ID));
        this.tombstones = new TombstoneDeadline(partition);
        this.problem = new CopyProblem(context, link.link(), id);
    }

    boolean isFor(Partition replica, int epoch, LinkedTopic current) {
        return replica == partition && epoch == leaderEpoch && current.copyId().equals(link.copyId());
    }

    SourcePartition id() {
        return id;
    }

    UUID sourceTopicId() {
        return link.sourceTopicId();
    }

    Leader source() {
        return source;
    }

    Step step() {
        return step;
    }

    int attempt() {
        return attempt;
    }

    /** The argument of the request that the current step needs. */
    long argument() {
        return switch (step) {
            case CHECK_EPOCH -> prefix.lastSourceEpoch();
            case CHECK_BATCH -> end - 1;
            case CHECK_START, FIND_START -> SourceOffsets.LOG_START;
            default -> fetchOffset;
        };
    }

    void describe(LedPartition progress) {
        problem.describe(progress.setVerified(step.verified).setSourceEpoch(source.epoch()));
    }

    void onMetadata(SourceTopics topics) {
        String cause = topics.problem(id.topic(), link);
        Leader next = topics.leader(id);
        // Without topic ids, a lower epoch may also belong to a new topic. The verification finds that out.
        boolean stale = next.epoch() < source.epoch() && !link.sourceTopicId().equals(SourceTopics.NO_ID);
        long now = context.nowNanos();
        long missingSince = topicMissingSinceNanos.orElse(now);
        topicMissingSinceNanos = cause == null ? OptionalLong.empty() : OptionalLong.of(missingSince);
        if (cause != null && now - missingSince < TOPIC_MISSING_NANOS_MAX) {
            source = Leader.NONE;
            restart();
        } else if (cause != null) {
            source = Leader.NONE;
            stop(cause);
        } else if (!stale && !next.equals(source)) {
            source = next;
            prefix.onLeader(next);
            restart();
        } else if (source.broker() < 0) {
            restart();
        }
    }

    /** Ignores all later results. */
    void close() {
        enter(Step.STOPPED);
    }

    private void enter(Step next) {
        attempt++;
        step = next;
    }

    /** Drops the results of earlier calls, and sends no request until the caller continues. */
    private void suspend() {
        enter(step.verified ? Step.BUSY : Step.PREPARE);
    }

    private void restart() {
        enter(Step.PREPARE);
        if (source.broker() < 0) {
            note("the partition has no leader in the source", false);
            context.markMetadataStale();
            return;
        }
        then(partition.linkedLog().state(), state -> {
            if (state == null || state.view().leaderEpoch() != leaderEpoch || state.boundary() != null) {
                retry("the partition's leader is changing");
            } else {
                verify(state.view().leaderLog());
            }
        });
    }

    private void verify(LogSnapshot log) {
        end = log.endOffset();
        fetchOffset = end;
        CopyHistory history = context.history().read(key);
        tombstones.extendTo(history.tombstonesKeptUntil());
        boolean epochSuffices = prefix.begin(history.epochAt(log.epochOf(end - 1), end - 1));
        if (log.startOffset() == end) {
            startWithoutRecords();
        } else if (epochSuffices) {
            step = Step.CHECK_EPOCH;
        } else {
            then(
                    CompletableFuture.supplyAsync(
                            () -> LastBatch.read(log), context.environment().readers()),
                    this::compare);
        }
    }

    private void compare(LastBatch batch) {
        if (batch.isGap()) {
            startWithoutRecords();
            return;
        }
        if (tombstones.keptUntil() < 0) {
            tombstones.completeAt(Math.min(batch.header().maxTimestamp(), context.nowMillis()));
        }
        prefix.expect(batch);
        step = Step.CHECK_BATCH;
    }

    private void startWithoutRecords() {
        tombstones.completeAt(context.nowMillis());
        step = Step.FETCH;
    }

    private void follow(PrefixCheck.Verdict verdict) {
        switch (verdict.action()) {
            case FETCH -> step = Step.FETCH;
            case CHECK_EPOCH -> step = Step.CHECK_EPOCH;
            case WAIT -> note(verdict.cause(), false);
            case RETRY -> {
                context.markMetadataStale();
                retry(verdict.cause());
            }
            case STOP -> stop(verdict.cause());
        }
    }

    void onEpochEnd(Result result) {
        if (result.error() != ErrorCode.NONE) {
            onError(result.error());
        } else {
            follow(prefix.onEpochEnd(result, end));
        }
    }

    void onLogStart(Result result) {
        if (result.error() != ErrorCode.NONE) {
            onError(result.error());
        } else if (step == Step.CHECK_START) {
            checkStart(result.offset());
        } else if (result.offset() > end) {
            fetchOffset = result.offset();
            initialStart = isEmpty() ? fetchOffset : initialStart;
            step = Step.FETCH;
        } else {
            follow(prefix.diverged(end));
        }
    }

    private void checkStart(long sourceStart) {
        if (sourceStart >= end) {
            // The local records may belong to another history, and the source has deleted their offsets.
            deleteRecords(this::restart);
        } else {
            follow(prefix.onShorterLog(end));
        }
    }

    /** Takes no reference on the records. */
    void onFetched(PartitionData data, long requestedAtMillis) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        ByteBuf records = data.records() instanceof BufferRecords received ? received.buffer() : Unpooled.EMPTY_BUFFER;
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            step = step.verified ? Step.FIND_START : Step.CHECK_START;
        } else if (error != ErrorCode.NONE) {
            onError(error);
        } else {
            try {
                if (step == Step.CHECK_BATCH) {
                    follow(prefix.onBatch(
                            SourceBatches.completeBatch(records, records.readerIndex()),
                            end,
                            partition.settings().compaction() != null));
                } else {
                    onRecords(SourceBatches.of(records, end, leaderEpoch), data, requestedAtMillis);
                }
            } catch (IllegalArgumentException e) {
                stop("the source has sent a batch that cannot be copied: " + e.getMessage()
                        + ". Delete the records up to it in the source, and pause and resume the link");
            }
        }
    }

    private void onRecords(@Nullable SourceBatches batches, PartitionData data, long requestedAtMillis) {
        tombstones.onSourceEnd(data.highWatermark(), requestedAtMillis);
        // The source's log may start in the middle of a batch.
        long resumeAt = batches != null
                ? Math.min(fetchOffset, batches.baseOffset())
                : data.highWatermark() <= fetchOffset ? fetchOffset : end;
        if (resumeAt > end) {
            reportAndSkipTo(resumeAt);
            return;
        }
        if (batches == null) {
            problem.clear();
        } else if (batches.baseOffset() < end && data.logStartOffset() >= end) {
            // The source's log starts inside this batch, so this log must start with the batch too.
            long baseOffset = batches.baseOffset();
            deleteRecords(() -> then(
                    partition.linkedLog().restartAtBatch(link.copyId(), leaderEpoch, baseOffset),
                    done -> retry("the source's log starts inside the batch at offset " + baseOffset)));
            return;
        } else if (batches.baseOffset() < end) {
            follow(prefix.diverged(end));
        } else if (batches.thinned() && tombstones.hasPassed(context.nowMillis())) {
            stop(
                    "the copy was behind for longer than delete.retention.ms, and the source has compacted records that it lacks."
                            + " It may have missed tombstones. " + SourceTopics.remedy(id.topic()));
        } else {
            append(batches);
        }
        followLogStart(data.logStartOffset());
        storeDeadlineIfDue();
    }

    private void append(SourceBatches batches) {
        ByteBuf bytes = batches.bytes().retain();
        int size = bytes.readableBytes();
        context.addUnconfirmed(size);
        if (announced != null && announced.sourceEpoch() == batches.sourceEpoch()) {
            write(bytes, batches.nextOffset());
            return;
        }
        // The outcome of a failed write is unknown, so the earlier announcement no longer counts.
        announced = null;
        step = Step.BUSY;
        int current = attempt;
        SourceEpoch next = context.history().announce(leaderEpoch, end, batches.sourceEpoch());
        CopyHistory news = new CopyHistory(tombstones.keptUntil(), List.of(next));
        context.whenDone(context.history().add(key, news), (done, failure) -> {
            if (failure == null && current == attempt) {
                announced = next;
                step = Step.FETCH;
                write(bytes, batches.nextOffset());
                return;
            }
            bytes.release();
            context.addUnconfirmed(-size);
            if (failure != null && current == attempt) {
                retry("cannot store the source's leader epoch in PostgreSQL: " + LinkException.describe(failure));
            }
        });
    }

    /** The next fetch does not wait for the result. If this append fails, the log rejects those after it. */
    private void write(ByteBuf bytes, long nextOffset) {
        int size = bytes.readableBytes();
        CompletionStage<AppendOutcome> outcome = partition.linkedLog().append(link.copyId(), leaderEpoch, end, bytes);
        end = nextOffset;
        fetchOffset = nextOffset;
        context.whenDone(outcome, (result, failure) -> context.addUnconfirmed(-size));
        then(outcome, result -> {
            if (result.error() == ErrorCode.NONE) {
                context.onCopied(size);
                problem.clear();
            } else {
                retry("cannot append: " + Objects.requireNonNullElse(result.message(), result.error()));
            }
        });
    }

    /** What the source had deleted before the copy began is no loss. */
    private void reportAndSkipTo(long offset) {
        if (waitsForProtection()) {
            return;
        }
        if (!hasBegun()) {
            skipTo(offset);
            return;
        }
        long start = end;
        long sourceStart = fetchOffset;
        suspend();
        then(
                context.environment()
                        .metadata()
                        .updateEntries(entries -> SkippedRecords.report(
                                entries, link.link(), id.topic(), id.index(), start, sourceStart)),
                stored -> skipTo(offset));
    }

    /** A copy of an empty partition stores its deadline, as the sign that it has begun. */
    private boolean hasBegun() {
        return end > 0 || context.history().read(key).tombstonesKeptUntil() >= 0;
    }

    /**
     * Moves the log end over records that the source has deleted, with a batch that takes the last deleted offset. The local records
     * are deleted first: that batch ends their open transactions, whose markers are gone, and would expose them as committed.
     */
    private void skipTo(long offset) {
        deleteRecords(() -> {
            ByteBuf gap = new LinkBoundary(LinkBoundary.GAP, end, offset - 1).toBatch(leaderEpoch, context.nowMillis());
            CopyHistory unknown = new CopyHistory(-1, List.of(context.history().announce(leaderEpoch, end, -1)));
            then(
                    context.history().add(key, unknown),
                    stored -> then(
                            partition.linkedLog().append(link.copyId(), leaderEpoch, end, gap),
                            result -> retry("the source has deleted the records before offset " + offset)));
        });
    }

    /** Deletes all local records on the whole ISR. */
    private void deleteRecords(Runnable next) {
        PartitionView view = partition.view();
        if (view.checkLeader(leaderEpoch) != ErrorCode.NONE || view.highWatermark() < end) {
            retry("the copy's last records are not committed yet");
            return;
        }
        if (waitsForProtection()) {
            return;
        }
        suspend();
        announced = null;
        then(starts.deleteBefore(view, end), deleted -> {
            if (deleted.error() == ErrorCode.NONE) {
                next.run();
            } else {
                retry("cannot delete the records that the source has deleted: " + deleted.error());
            }
        });
    }

    private boolean isEmpty() {
        LogSnapshot log = partition.view().snapshot();
        return log != null && partition.startOffset(log) >= end;
    }

    /** Starts again later if the copy must keep its records. They may expire, or an operator may end the protection. */
    private boolean waitsForProtection() {
        if (!starts.isProtected() || isEmpty()) {
            return false;
        }
        suspend();
        note(
                "the source has deleted all records of this copy, which has deletion.protection."
                        + " Fail over to keep them, or set deletion.protection=false here to delete them and continue",
                true);
        then(starts.expireBefore(partition.view(), end), done -> restart());
        return true;
    }

    private void followLogStart(long sourceStart) {
        PartitionView view = partition.view();
        long start = Math.min(sourceStart, view.highWatermark());
        if (!step.verified || view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return;
        }
        boolean hasStart = start <= partition.startOffset(view.leaderLog());
        if (hasStart || starts.isProtected()) {
            partition.linkedLog().onCopiedUntil(tombstones.caughtUpAtMillis());
        }
        if (hasStart || raisingStart) {
            return;
        }
        raisingStart = true;
        long unprotected = starts.isProtected() ? Math.min(start, initialStart) : start;
        CompletionStage<Void> raised = unprotected > partition.startOffset(view.leaderLog())
                ? starts.advanceTo(view, unprotected)
                : starts.expireBefore(view, start);
        context.whenDone(raised, (done, failure) -> {
            raisingStart = false;
            if (failure != null) {
                note("cannot advance the log start offset: " + LinkException.describe(failure), false);
            }
        });
    }

    private void storeDeadlineIfDue() {
        boolean due = (step == Step.FETCH && !hasBegun())
                || tombstones.shouldReplace(context.history().read(key).tombstonesKeptUntil());
        if (storingDeadline || !due) {
            return;
        }
        storingDeadline = true;
        context.whenDone(
                context.history().add(key, new CopyHistory(tombstones.keptUntil(), List.of())), (done, failure) -> {
                    storingDeadline = false;
                    if (failure != null) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "Cannot store the progress of linked partition " + partition,
                                failure);
                    }
                });
    }

    /** The source has rejected a request for this partition. */
    void onError(ErrorCode error) {
        context.markMetadataStale();
        if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            note(SourceTopics.missingRight(id.topic()), true);
            restartLater();
        } else {
            retry("the source responds with " + error);
        }
    }

    /** Starts again after a delay. */
    void retry(String cause) {
        note(cause, false);
        restartLater();
    }

    private void restartLater() {
        suspend();
        then(context.environment().pause(RETRY_DELAY), done -> restart());
    }

    private void stop(String cause) {
        enter(Step.STOPPED);
        note(cause, true);
    }

    /** Records a failure without changing the step. */
    void note(String cause, boolean operator) {
        // A lost connection must not hide why the copy has stopped.
        if (operator || step != Step.STOPPED) {
            problem.set(cause, operator);
        }
    }

    /** Continues with the stage's result, unless the copy has started again meanwhile. */
    private <T> void then(CompletionStage<T> stage, Consumer<T> next) {
        int current = attempt;
        context.whenDone(stage, (result, failure) -> {
            if (current != attempt) {
                return;
            }
            if (failure == null) {
                next.accept(result);
            } else {
                retry(LinkException.describe(failure));
            }
        });
    }
}
