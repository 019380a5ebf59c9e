/** A Docker engine of the tests' own. */
@NullMarked
package io.rowlock.testkit.docker;

import org.jspecify.annotations.NullMarked;
