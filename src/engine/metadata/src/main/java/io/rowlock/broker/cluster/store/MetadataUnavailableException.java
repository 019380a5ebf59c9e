package io.rowlock.broker.cluster.store;

import org.jspecify.annotations.Nullable;

/** The metadata store is unreachable, or its response was lost. The call is retriable, and its outcome is unknown. */
public class MetadataUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MetadataUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The message for a response. It leaves out PostgreSQL's errors, which can name hosts and quote rows. */
    public String clientMessage() {
        return "The metadata store is unavailable. Try again.";
    }
}
