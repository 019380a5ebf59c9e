/** Parses command-line options. */
@NullMarked
package io.rowlock.bench.cli;

import org.jspecify.annotations.NullMarked;
