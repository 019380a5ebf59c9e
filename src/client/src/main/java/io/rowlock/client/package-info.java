/**
 * A client for Kafka's protocol that never blocks and has no thread of its own: {@link io.rowlock.client.RowlockClient}.
 *
 * <p>All state of a client belongs to one event loop of the application's Vert.x ({@link io.rowlock.client.internal.ClientLoop}); classes
 * that say "confined" are used there alone. What comes back to the application comes there, too.
 */
@NullMarked
package io.rowlock.client;

import org.jspecify.annotations.NullMarked;
