/** Client quotas: the stored limits, and the token buckets with which each node enforces them. */
@NullMarked
package io.rowlock.broker.access.quota;

import org.jspecify.annotations.NullMarked;
