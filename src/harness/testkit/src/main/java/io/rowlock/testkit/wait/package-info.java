/** Waiting for conditions in tests that use real threads or processes. */
@NullMarked
package io.rowlock.testkit.wait;

import org.jspecify.annotations.NullMarked;
