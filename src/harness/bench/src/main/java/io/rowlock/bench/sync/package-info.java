/** Compares strategies for syncing many files. */
@NullMarked
package io.rowlock.bench.sync;

import org.jspecify.annotations.NullMarked;
