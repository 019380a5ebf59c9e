/** Running a simulation for a range of seeds. */
@NullMarked
package io.rowlock.testkit.seed;

import org.jspecify.annotations.NullMarked;
