/** Contains a minimal broker that shows the floor of any broker's cost. */
@NullMarked
package io.rowlock.bench.floor;

import org.jspecify.annotations.NullMarked;
