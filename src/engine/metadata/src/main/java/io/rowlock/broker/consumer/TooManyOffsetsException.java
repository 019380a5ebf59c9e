package io.rowlock.broker.consumer;

/** The consumers of the requested topics have more than {@link ConsumerProgress#OFFSETS_MAX} offsets in one database. */
public final class TooManyOffsetsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public TooManyOffsetsException() {
        super("the consumers have more than " + ConsumerProgress.OFFSETS_MAX + " offsets");
    }
}
