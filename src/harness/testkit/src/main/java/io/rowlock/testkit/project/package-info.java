/** Locations in the source tree: build results, and the files of the last release. */
@NullMarked
package io.rowlock.testkit.project;

import org.jspecify.annotations.NullMarked;
