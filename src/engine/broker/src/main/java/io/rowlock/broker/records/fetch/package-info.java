/**
 * Fetch: incremental sessions (KIP-227), long polls and response planning. A session subscribes to its partitions once.
 * After that, the cost of a fetch depends on the changed partitions, not on the session's size.
 */
@NullMarked
package io.rowlock.broker.records.fetch;

import org.jspecify.annotations.NullMarked;
