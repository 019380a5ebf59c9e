package io.rowlock.broker.partition;

import io.rowlock.protocol.ErrorCode;

/**
 * What became of a wish to have a partition begin later.
 *
 * @param lowWatermark the earliest start of a log among the replicas that may lead next; -1 where there is an error
 */
public record DeleteRecordsOutcome(ErrorCode error, long lowWatermark) {

    public static DeleteRecordsOutcome failed(ErrorCode error) {
        return new DeleteRecordsOutcome(error, -1);
    }
}
