package io.rowlock.client;

import org.jspecify.annotations.Nullable;

/** It did not come about in the time that it was given. Whether a broker acted upon it may be unknown. */
public final class TimedOutException extends ClientException {

    private static final long serialVersionUID = 1L;

    public TimedOutException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
