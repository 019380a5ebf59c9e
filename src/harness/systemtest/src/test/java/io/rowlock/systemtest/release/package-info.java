/** Tests that today's build keeps the names and opens the data of the release recorded in {@code src/harness/release}. */
@NullMarked
package io.rowlock.systemtest.release;

import org.jspecify.annotations.NullMarked;
