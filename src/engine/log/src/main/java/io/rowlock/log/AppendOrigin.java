package io.rowlock.log;

/** The source of an append, which decides how the batch is validated. */
public enum AppendOrigin {
    /** A producer: epochs and sequences are checked. */
    CLIENT,
    /** A coordinator's marker or record: epochs are checked, sequences are not. */
    COORDINATOR,
    /** A link, or a leader that leaves a gap: any number of batches that have their offsets and leader epoch. No producer state is checked. */
    LINK
}
