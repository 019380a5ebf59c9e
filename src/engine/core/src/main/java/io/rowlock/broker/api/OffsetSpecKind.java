package io.rowlock.broker.api;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.remote.RemoteRange;
import io.rowlock.broker.partition.remote.TimestampLookup;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.TimestampOffset;
import io.rowlock.protocol.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The meaning of a ListOffsets timestamp: one of Kafka's special values, or a real time. */
enum OffsetSpecKind {
    LATEST(-1, 1),
    EARLIEST(-2, 1),
    /** KIP-734. */
    MAX_TIMESTAMP(-3, 7),
    /** KIP-405. */
    EARLIEST_LOCAL(-4, 8),
    /** KIP-1005. */
    LATEST_TIERED(-5, 9),
    /** KIP-1023. */
    EARLIEST_PENDING_UPLOAD(-6, 11),
    BY_TIME(0, 1);

    private final long special;
    private final int sinceVersion;

    OffsetSpecKind(long special, int sinceVersion) {
        this.special = special;
        this.sinceVersion = sinceVersion;
    }

    /** Classifies a timestamp. An invalid one also gives BY_TIME; {@link #isKnown} detects that. */
    static OffsetSpecKind of(long timestamp) {
        for (OffsetSpecKind query : values()) {
            if (query != BY_TIME && query.special == timestamp) {
                return query;
            }
        }
        return BY_TIME;
    }

    /** Whether version {@code version} of the API has this timestamp. */
    boolean isKnown(long timestamp, int version) {
        return version >= sinceVersion && (this != BY_TIME || timestamp >= 0);
    }

    /** Whether the lookup reads records, and so may block. */
    boolean readsRecords() {
        return this == BY_TIME || this == MAX_TIMESTAMP;
    }

    /** Looks up the offset in the leader's view. Blocks on the disk if {@link #readsRecords} is true. */
    CompletionStage<Result> lookUp(Partition partition, PartitionView view, long timestamp, boolean readCommitted) {
        LogSnapshot log = view.leaderLog();
        long visibleEnd = readCommitted ? view.lastStableOffset() : view.highWatermark();
        // A new leader does not know the previous leader's high watermark yet (KIP-207).
        boolean endIsKnown = view.highWatermark() >= view.epochStartOffset();
        Result localStart = Result.at(-1, log.startOffset(), log.epochOf(log.startOffset()));
        boolean tiered = partition.settings().remote().tiered();
        return switch (this) {
            case MAX_TIMESTAMP ->
                TimestampLookup.latest(partition, log, visibleEnd).thenApply(record -> found(record, endIsKnown));
            case BY_TIME ->
                TimestampLookup.firstAtOrAfter(partition, log, timestamp, visibleEnd)
                        .thenApply(record -> found(record, endIsKnown));
            case LATEST ->
                CompletableFuture.completedFuture(
                        endIsKnown
                                ? Result.at(-1, visibleEnd, log.latestEpoch())
                                : Result.failed(ErrorCode.OFFSET_NOT_AVAILABLE));
            case EARLIEST_LOCAL -> CompletableFuture.completedFuture(localStart);
            case EARLIEST, LATEST_TIERED, EARLIEST_PENDING_UPLOAD ->
                CompletableFuture.completedFuture(
                        tiered
                                ? inBucket(partition.remote().range(partition, log), log, localStart)
                                : this == EARLIEST ? localStart : Result.NOTHING);
        };
    }

    private Result inBucket(RemoteRange remote, LogSnapshot log, Result localStart) {
        if (!remote.known()) {
            return Result.failed(ErrorCode.OFFSET_NOT_AVAILABLE);
        }
        if (this == EARLIEST) {
            return remote.start() < log.startOffset() ? Result.at(-1, remote.start(), remote.startEpoch()) : localStart;
        }
        if (remote.uploadedEnd() < 0) {
            return Result.NOTHING;
        }
        long next = Math.max(remote.uploadedEnd(), log.startOffset());
        return this == LATEST_TIERED
                ? Result.at(-1, remote.uploadedEnd() - 1, remote.uploadedEpoch())
                : Result.at(-1, next, log.epochOf(next));
    }

    private static Result found(Optional<TimestampOffset> found, boolean endIsKnown) {
        return found.map(record -> Result.at(record.timestamp(), record.offset(), record.leaderEpoch()))
                .orElse(endIsKnown ? Result.NOTHING : Result.failed(ErrorCode.OFFSET_NOT_AVAILABLE));
    }

    /** The result of a lookup. The numbers are -1 if nothing was found. */
    record Result(ErrorCode error, long timestamp, long offset, int leaderEpoch) {

        static final Result NOTHING = new Result(ErrorCode.NONE, -1, -1, -1);

        static Result at(long timestamp, long offset, int leaderEpoch) {
            return new Result(ErrorCode.NONE, timestamp, offset, leaderEpoch);
        }

        static Result failed(ErrorCode error) {
            return new Result(error, -1, -1, -1);
        }
    }
}
