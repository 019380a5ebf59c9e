/** The progress and the surveyed statuses of consumers in PostgreSQL. */
@NullMarked
package io.rowlock.store.consumer;

import org.jspecify.annotations.NullMarked;
