/** TODO */
@NullMarked
package io.rowlock.bench.floor;

import org.jspecify.annotations.NullMarked;
