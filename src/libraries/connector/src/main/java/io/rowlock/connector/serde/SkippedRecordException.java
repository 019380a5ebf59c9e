package io.rowlock.connector.serde;

/** Tells a channel to pass a record without a message and without its failure strategy, because of {@code unknown-types=skip}. */
public final class SkippedRecordException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SkippedRecordException(String type) {
        super("The channel skips the type " + type, null, false, false);
    }
}
