package io.rowlock.broker.api.offsets;

import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.TimestampOffset;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The meaning of a ListOffsets timestamp: one of Kafka's special values, or a real time. */
enum OffsetSpecKind {
    LATEST(-1, 1),
    EARLIEST(-2, 1),
    /** KIP-734. */
    MAX_TIMESTAMP(-3, 7),
    /** KIP-405: without tiers everything is local. */
    EARLIEST_LOCAL(-4, 8),
    /** KIP-1005: without tiers there is none. */
    LATEST_TIERED(-5, 9),
    /** KIP-1023: without tiers there is none. */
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

    /** Looks up the offset in the leader's view. Blocks if {@link #readsRecords} is true. */
    Result lookUp(PartitionView view, long timestamp, boolean readCommitted) throws IOException {
        LogSnapshot log = view.leaderLog();
        long visibleEnd = readCommitted ? view.lastStableOffset() : view.highWatermark();
        // A new leader does not know the previous leader's high watermark yet (KIP-207).
        boolean endIsKnown = view.highWatermark() >= view.epochStartOffset();
        return switch (this) {
            case LATEST ->
                endIsKnown
                        ? Result.at(-1, visibleEnd, log.latestEpoch())
                        : Result.failed(ErrorCode.OFFSET_NOT_AVAILABLE);
            case EARLIEST, EARLIEST_LOCAL -> Result.at(-1, log.startOffset(), log.epochOf(log.startOffset()));
            case LATEST_TIERED, EARLIEST_PENDING_UPLOAD -> Result.NOTHING;
            case MAX_TIMESTAMP -> found(log.maxTimestampOffset(visibleEnd), endIsKnown);
            case BY_TIME -> found(log.offsetForTimestamp(timestamp, visibleEnd), endIsKnown);
        };
    }

    private static Result found(@Nullable TimestampOffset found, boolean endIsKnown) {
        if (found != null) {
            return Result.at(found.timestamp(), found.offset(), found.leaderEpoch());
        }
        return endIsKnown ? Result.NOTHING : Result.failed(ErrorCode.OFFSET_NOT_AVAILABLE);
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
