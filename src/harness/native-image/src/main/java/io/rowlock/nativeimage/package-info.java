/** A {@code native-image} command for tests. See docs/contributing/testing.md#native-executable. */
@NullMarked
package io.rowlock.nativeimage;

import org.jspecify.annotations.NullMarked;
