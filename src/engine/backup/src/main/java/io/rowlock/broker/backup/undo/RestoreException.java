package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;

/** A restore cannot start or continue, and a retry changes nothing. The message says what to do. */
final class RestoreException extends RuntimeException {
    private final ErrorCode error;

    RestoreException(ErrorCode error, String message) {
        super(message);
        this.error = error;
    }

    ErrorCode error() {
        return error;
    }

    static boolean isPermanent(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        return cause instanceof RestoreException || cause instanceof DamagedObjectException;
    }
}
