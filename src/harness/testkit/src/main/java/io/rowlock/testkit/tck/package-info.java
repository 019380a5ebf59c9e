/** Runs the test kits of standards. */
@NullMarked
package io.rowlock.testkit.tck;

import org.jspecify.annotations.NullMarked;
