/** What the companion knows about the application under test. */
@NullMarked
package io.rowlock.quarkus.runtime.testing;

import org.jspecify.annotations.NullMarked;
