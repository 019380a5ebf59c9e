package io.rowlock.broker.link.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.CopyHistory.SourceEpoch;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.SkippedRecords;
import io.rowlock.broker.link.copy.CopyState.Announcing;
import io.rowlock.broker.link.copy.CopyState.CheckingBatch;
import io.rowlock.broker.link.copy.CopyState.CheckingEpoch;
import io.rowlock.broker.link.copy.CopyState.CheckingStart;
import io.rowlock.broker.link.copy.CopyState.Closed;
import io.rowlock.broker.link.copy.CopyState.Fetching;
import io.rowlock.broker.link.copy.CopyState.FindingStart;
import io.rowlock.broker.link.copy.CopyState.Interruption;
import io.rowlock.broker.link.copy.CopyState.Preparing;
import io.rowlock.broker.link.copy.CopyState.Stopped;
import io.rowlock.broker.link.copy.CopyState.Verified;
import io.rowlock.broker.link.copy.CopyState.Waiting;
import io.rowlock.broker.link.source.LinkException;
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
 * local log. {@link CopyState} lists the transitions.
 */
final class PartitionCopy {

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** A broker with outdated metadata does not know a new topic. Within this time, the link has queried other brokers too. */
    private static final long TOPIC_MISSING_NANOS_MAX = Duration.ofSeconds(2).toNanos();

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
    private final CopyUpkeep upkeep;

    private Leader source = Leader.NONE;
    private CopyState state = new Preparing();

    /** Empty while the source's metadata has the topic. */
    private OptionalLong topicMissingSinceNanos = OptionalLong.empty();

    /** Raised at each {@link Interruption}, so that the results of earlier calls are dropped. */
    private int attempt;

    /** The log end offset after the appends that are under way. */
    private long end;

    /** The stored announcement that covers the next batch, if it has that epoch. */
    private @Nullable SourceEpoch announced;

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
        this.upkeep = new CopyUpkeep(context, partition, key, starts, tombstones, cause -> note(cause, false));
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

    CopyState state() {
        return state;
    }

    int attempt() {
        return attempt;
    }

    void describe(LedPartition progress) {
        context.assertOwned();
        problem.describe(progress.setVerified(state instanceof Verified).setSourceEpoch(source.epoch()));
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
        enter(new Closed());
    }

    private void enter(CopyState next) {
        context.assertOwned();
        if (!state.mayBecome(next)) {
            throw new IllegalStateException("The copy of " + id + " cannot change from " + state + " to " + next);
        }
        if (next instanceof Interruption) {
            attempt++;
        }
        state = next;
    }

    /** Drops the results of earlier calls, and sends no request until the caller continues. */
    private void suspend() {
        enter(state instanceof Verified ? new Waiting() : new Preparing());
    }

    private void restart() {
        enter(new Preparing());
        if (source.broker() < 0) {
            note("the partition has no leader in the source", false);
            context.markMetadataStale();
            return;
        }
        then(partition.linkedLog().state(), local -> {
            if (local == null || local.view().leaderEpoch() != leaderEpoch || local.boundary() != null) {
                retry("the partition's leader is changing");
            } else {
                verify(local.view().leaderLog());
            }
        });
    }

    private void verify(LogSnapshot log) {
        end = log.endOffset();
        CopyHistory history = context.history().read(key);
        tombstones.extendTo(history.tombstonesKeptUntil());
        boolean epochSuffices = prefix.begin(history.epochAt(log.epochOf(end - 1), end - 1));
        if (log.startOffset() == end) {
            startWithoutRecords();
        } else if (epochSuffices) {
            enter(new CheckingEpoch(prefix.lastSourceEpoch()));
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
        enter(new CheckingBatch(end - 1));
    }

    private void startWithoutRecords() {
        tombstones.completeAt(context.nowMillis());
        enter(new Fetching(end));
    }

    private void follow(PrefixCheck.Verdict verdict) {
        switch (verdict.action()) {
            case FETCH -> enter(new Fetching(end));
            case CHECK_EPOCH -> enter(new CheckingEpoch(prefix.lastSourceEpoch()));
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
        } else if (state instanceof CheckingStart && result.offset() >= end) {
            // The local records may belong to another history, and the source has deleted their offsets.
            deleteRecords(this::restart);
        } else if (state instanceof CheckingStart) {
            follow(prefix.onShorterLog(end));
        } else if (result.offset() > end) {
            if (starts.isEmpty(end)) {
                upkeep.onEmptyAt(result.offset());
            }
            enter(new Fetching(result.offset()));
        } else {
            follow(prefix.diverged(end));
        }
    }

    /** Takes no reference on the records. */
    void onFetched(PartitionData data, long requestedAtMillis) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        ByteBuf records = data.records() instanceof BufferRecords received ? received.buffer() : Unpooled.EMPTY_BUFFER;
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            enter(state instanceof Verified ? new FindingStart() : new CheckingStart());
        } else if (error != ErrorCode.NONE) {
            onError(error);
        } else {
            try {
                if (state instanceof Fetching fetching) {
                    onRecords(fetching.offset(), SourceBatches.of(records, end, leaderEpoch), data, requestedAtMillis);
                } else {
                    follow(prefix.onBatch(
                            SourceBatches.completeBatch(records, records.readerIndex()),
                            end,
                            partition.settings().compaction() != null));
                }
            } catch (IllegalArgumentException e) {
                stop("the source has sent a batch that cannot be copied: " + e.getMessage()
                        + ". Delete the records up to it in the source, and pause and resume the link");
            }
        }
    }

    private void onRecords(
            long fetchOffset, @Nullable SourceBatches batches, PartitionData data, long requestedAtMillis) {
        tombstones.onSourceEnd(data.highWatermark(), requestedAtMillis);
        long resumeAt = resumeOffset(fetchOffset, batches, data);
        if (resumeAt > end) {
            reportAndSkipTo(resumeAt, fetchOffset);
        } else if (batches != null && batches.baseOffset() < end && data.logStartOffset() >= end) {
            restartAtBatch(batches.baseOffset());
        } else {
            accept(batches);
            if (state instanceof Verified) {
                upkeep.followLogStart(data.logStartOffset(), leaderEpoch);
            }
            upkeep.storeDeadlineIfDue(state instanceof Fetching && !upkeep.hasBegun(end));
        }
    }

    /** The offset from which the source is known to have records. Its log may start in the middle of a batch. */
    private long resumeOffset(long fetchOffset, @Nullable SourceBatches batches, PartitionData data) {
        if (batches != null) {
            return Math.min(fetchOffset, batches.baseOffset());
        }
        return data.highWatermark() <= fetchOffset ? fetchOffset : end;
    }

    /** The source's log starts inside this batch, so the local log must start with the batch too. */
    private void restartAtBatch(long baseOffset) {
        deleteRecords(() -> then(
                partition.linkedLog().restartAtBatch(link.copyId(), leaderEpoch, baseOffset),
                done -> retry("the source's log starts inside the batch at offset " + baseOffset)));
    }

    private void accept(@Nullable SourceBatches batches) {
        if (batches == null) {
            problem.clear();
        } else if (batches.baseOffset() < end) {
            follow(prefix.diverged(end));
        } else if (batches.thinned() && tombstones.hasPassed(context.nowMillis())) {
            stop(
                    "the copy was behind for longer than delete.retention.ms, and the source has compacted records that it lacks."
                            + " It may have missed tombstones. " + SourceTopics.remedy(id.topic()));
        } else {
            append(batches);
        }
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
        enter(new Announcing());
        int current = attempt;
        SourceEpoch next = context.history().announce(leaderEpoch, end, batches.sourceEpoch());
        CopyHistory news = new CopyHistory(tombstones.keptUntil(), List.of(next));
        context.whenDone(context.history().add(key, news), (done, failure) -> {
            if (failure == null && current == attempt) {
                announced = next;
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
        enter(new Fetching(nextOffset));
        int size = bytes.readableBytes();
        CompletionStage<AppendOutcome> outcome = partition.linkedLog().append(link.copyId(), leaderEpoch, end, bytes);
        end = nextOffset;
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
    private void reportAndSkipTo(long offset, long sourceStart) {
        if (waitsForProtection()) {
            return;
        }
        if (!upkeep.hasBegun(end)) {
            skipTo(offset);
            return;
        }
        long start = end;
        suspend();
        then(
                context.environment()
                        .metadata()
                        .updateEntries(entries -> SkippedRecords.report(
                                entries, link.link(), id.topic(), id.index(), start, sourceStart)),
                stored -> skipTo(offset));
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

    /** Starts again later if the copy must keep its records. They may expire, or an operator may end the protection. */
    private boolean waitsForProtection() {
        if (!starts.isProtected() || starts.isEmpty(end)) {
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
        enter(new Stopped());
        note(cause, true);
    }

    /** Records a failure without changing the state. */
    void note(String cause, boolean operator) {
        // A lost connection must not hide why the copy has stopped.
        if (operator || !(state instanceof Stopped || state instanceof Closed)) {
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
