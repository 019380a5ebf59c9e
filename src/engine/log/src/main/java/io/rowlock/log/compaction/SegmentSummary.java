package io.rowlock.log.compaction;

/**
 * The properties of a closed segment that compaction planning needs.
 *
 * @param endOffset the base offset of the next segment
 * @param firstTimestamp the timestamp or later arrival of its first batch in milliseconds, or -1 if unknown or not needed
 * @param maxTimestamp its largest timestamp or later arrival in milliseconds, or -1 if unknown or not needed
 */
public record SegmentSummary(long baseOffset, long endOffset, int bytes, long firstTimestamp, long maxTimestamp) {}
