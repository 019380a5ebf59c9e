package io.rowlock.connector;

import org.jspecify.annotations.Nullable;

/** A key or payload cannot be written as, or read from, the bytes of a record; the message says what was expected. */
public final class SerializationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public SerializationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
