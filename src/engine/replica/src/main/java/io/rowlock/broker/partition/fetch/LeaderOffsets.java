package io.rowlock.broker.partition.fetch;

import io.rowlock.log.retention.ArrivalTimes;

/** The leader's high watermark and log start offset, and the arrival times of the records, from a fetch response. */
public record LeaderOffsets(long highWatermark, long logStartOffset, ArrivalTimes arrivals) {}
