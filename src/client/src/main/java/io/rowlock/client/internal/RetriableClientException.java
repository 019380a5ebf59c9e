package io.rowlock.client.internal;

import io.rowlock.client.ClientException;
import org.jspecify.annotations.Nullable;

/** It did not come about now, and may when it is tried again. */
public class RetriableClientException extends ClientException {

    private static final long serialVersionUID = 1L;

    public RetriableClientException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether what failed may come right by itself: whatever goes wrong on the way does. */
    public static boolean isRetriable(@Nullable Throwable failure) {
        return !(failure instanceof ClientException) || failure instanceof RetriableClientException;
    }
}
