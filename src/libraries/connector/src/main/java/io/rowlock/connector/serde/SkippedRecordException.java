package io.rowlock.connector.serde;

/** Tells a channel to pass a record without a message and without its failure strategy, as with {@code unknown-types=skip}. */
public final class SkippedRecordException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SkippedRecordException(String what) {
        super("The channel skips " + what, null, false, false);
    }
}
