package io.rowlock.broker.partition.transaction;

/**
 * A coordinator's request to end a producer's transaction in one partition.
 *
 * @param epochBumped whether {@code producerEpoch} is the transaction's epoch plus 1, as in transaction version 2
 * @param transactionNumber the number under which the coordinator verified the transaction, or -1 if unknown. The
 *     leader ignores the marker if it has verified a later transaction of this producer
 * @param onlyIfFirstOffset the leader ignores the marker unless the producer's open transaction begins at this offset;
 *     -1 for no such condition
 */
public record TransactionMarker(
        long producerId,
        short producerEpoch,
        boolean commit,
        int coordinatorEpoch,
        boolean epochBumped,
        long transactionNumber,
        long onlyIfFirstOffset) {}
