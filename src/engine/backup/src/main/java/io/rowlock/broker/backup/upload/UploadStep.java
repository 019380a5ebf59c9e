package io.rowlock.broker.backup.upload;

/** One kind of work on a partition's objects. {@link UploadState} chooses it, and {@link IndexUpdate} performs it. */
enum UploadStep {
    /** Lists the partition's objects to find the missing ones, and writes lost pages again. */
    CHECK,
    /** Uploads the records of a missing object again. */
    REPAIR,
    /** Drops the references to deleted records, and to those that the log contradicts. */
    TRIM,
    /** Replaces the first chunk with one that has no records below the log start offset. */
    TRIM_FIRST_CHUNK,
    /** Uploads the next chunk. */
    EXTEND,
    /** Uploads one chunk of a new index, which replaces the old index when it has the whole compacted log. */
    REWRITE,
    /** Ends the task. */
    NONE
}
