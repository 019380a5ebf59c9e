/** A {@code native-image} command for tests. See docs/contributing/native-executable.md. */
@NullMarked
package io.rowlock.nativeimage;

import org.jspecify.annotations.NullMarked;
