package io.rowlock.client;

import io.rowlock.protocol.ErrorCode;

/** A broker refused it, for a reason that does not pass by itself. */
public final class RefusedException extends ClientException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode errorCode;

    public RefusedException(ErrorCode errorCode, String message) {
        super(message);
        this.errorCode = errorCode;
    }

    /** Kafka's name for the reason. */
    public ErrorCode errorCode() {
        return errorCode;
    }
}
