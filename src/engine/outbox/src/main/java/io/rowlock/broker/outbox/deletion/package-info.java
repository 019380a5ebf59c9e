/** Deletes topics so that their SQL consumers miss no record of a re-created or restored one. */
@NullMarked
package io.rowlock.broker.outbox.deletion;

import org.jspecify.annotations.NullMarked;
