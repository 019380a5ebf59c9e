package io.rowlock.broker.transaction.api;

import io.rowlock.protocol.ErrorCode;

/** Replaces errors that an old request version does not know, as Kafka does. */
final class TransactionErrors {

    private TransactionErrors() {}

    /** @param fencedSince the first version of the API that has PRODUCER_FENCED */
    static short code(ErrorCode error, short version, int fencedSince) {
        return (error == ErrorCode.PRODUCER_FENCED && version < fencedSince ? ErrorCode.INVALID_PRODUCER_EPOCH : error)
                .code();
    }
}
