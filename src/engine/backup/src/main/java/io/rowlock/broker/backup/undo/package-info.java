/** Saves a topic in the bucket before its deletion, and restores it into the running cluster. */
@NullMarked
package io.rowlock.broker.backup.undo;

import org.jspecify.annotations.NullMarked;
