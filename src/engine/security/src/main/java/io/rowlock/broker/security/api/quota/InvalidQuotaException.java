package io.rowlock.broker.security.api.quota;

/** A quota request or one of its entries is invalid. The message is for the client. */
public final class InvalidQuotaException extends Exception {

    private static final long serialVersionUID = 1;

    InvalidQuotaException(String message) {
        super(message, null, false, false);
    }
}
