package io.rowlock.broker.outbox.source;

/** The reasons for parking a row. Their names are values of {@code v_outbox_parked.reason}. */
public enum ParkReason {
    UNKNOWN_TOPIC,
    UNKNOWN_PARTITION,
    DENIED,
    /** Retention would delete the rows of the table that is published to the topic. */
    TOPIC_EXPIRES,
    TOO_LARGE,
    INVALID,
    /** The record may be in its topic. With any other reason it is not. */
    OUTCOME_UNKNOWN
}
