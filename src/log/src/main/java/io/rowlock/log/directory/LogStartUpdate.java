package io.rowlock.log.directory;

import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;

/**
 * Where a partition's log is to begin.
 *
 * @param offset the first that can be read; the log held it, or ended there, when this was decided
 * @param truncationCount how often the log had been cut then, see {@link PartitionLog#truncationCount}
 */
public record LogStartUpdate(TopicPartition partition, long offset, long truncationCount) {}
