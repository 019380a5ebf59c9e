package io.rowlock.broker.cluster.store;

import java.util.UUID;

/**
 * A leader's segments and retention settings, from which a SQL view shows what is deleted next.
 *
 * @param leaderEpoch the epoch of that leader
 * @param segments the number of segments
 * @param bytes the size of all segments
 * @param oldestOffset the base offset of the oldest segment, at or before {@code logStartOffset}
 * @param oldestBytes the size of the oldest segment
 * @param oldestTimestamp the newest timestamp or arrival in the oldest segment, in milliseconds; -1 if it has none
 * @param deletePolicy whether {@code cleanup.policy} includes {@code delete}
 * @param retentionMs the effective {@code retention.ms}; -1 for no limit
 * @param retentionBytes the effective {@code retention.bytes}; -1 for no limit
 */
public record RetentionReport(
        UUID topicId,
        int partition,
        int leaderEpoch,
        long logStartOffset,
        int segments,
        long bytes,
        long oldestOffset,
        int oldestBytes,
        long oldestTimestamp,
        boolean deletePolicy,
        long retentionMs,
        long retentionBytes) {}
