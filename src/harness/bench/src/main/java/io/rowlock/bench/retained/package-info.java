/** Measures what retained records cost: terabytes on a node, a replay and the scrub. */
@NullMarked
package io.rowlock.bench.retained;

import org.jspecify.annotations.NullMarked;
