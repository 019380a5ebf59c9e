package io.rowlock.broker.partition.fetch;

/** What a leader says of its log besides records: its high watermark, and where its log begins. */
public record LeaderOffsets(long highWatermark, long logStartOffset) {}
