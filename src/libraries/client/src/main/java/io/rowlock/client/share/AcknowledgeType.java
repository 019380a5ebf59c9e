package io.rowlock.client.share;

/** The outcome of one delivery of a record. */
public enum AcknowledgeType {
    /** The record is processed, and is not delivered again. */
    ACCEPT,
    /** The record is delivered again, to any member, until it reaches the group's delivery limit. */
    RELEASE,
    /** The record cannot be processed, and is not delivered again. It goes to the group's dead-letter topic. */
    REJECT
}
