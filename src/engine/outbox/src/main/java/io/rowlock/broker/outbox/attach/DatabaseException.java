package io.rowlock.broker.outbox.attach;

import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;

/** Rejects a request about an application's database. The message has no password. */
public final class DatabaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode error;

    DatabaseException(ErrorCode error, String message) {
        super(message);
        this.error = error;
    }

    public static DatabaseException invalid(String message) {
        return new DatabaseException(ErrorCode.INVALID_REQUEST, message);
    }

    /** The client repeats its request. */
    static DatabaseException retriable(String message) {
        return new DatabaseException(ErrorCode.NOT_CONTROLLER, message);
    }

    ErrorCode error() {
        return error;
    }

    /** The message of this exception, or a description of any other failure. */
    static String reason(Throwable failure) {
        return Stages.cause(failure) instanceof DatabaseException known
                ? String.valueOf(known.getMessage())
                : OutageLogger.reason(failure);
    }
}
