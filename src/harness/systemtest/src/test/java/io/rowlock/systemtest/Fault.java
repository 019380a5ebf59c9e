package io.rowlock.systemtest;

import java.time.Duration;
import java.util.Set;

/**
 * Something that goes wrong with a cluster, and is put right again.
 *
 * @param name what it is, for the timeline
 * @param hits what no other fault may hit meanwhile, such as {@code node 1}
 * @param lasts until it is put right
 * @param begin makes it go wrong
 * @param end puts it right; need not wait until the cluster has recovered
 */
record Fault(String name, Set<String> hits, Duration lasts, Runnable begin, Runnable end) {}
