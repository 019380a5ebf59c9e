package io.rowlock.client;

import org.jspecify.annotations.Nullable;

/** Something that was asked of the cluster did not come about; the message says why in one sentence. */
public class ClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ClientException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public ClientException(String message) {
        this(message, null);
    }
}
