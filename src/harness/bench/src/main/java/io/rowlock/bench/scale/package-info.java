/** TODO */
@NullMarked
package io.rowlock.bench.scale;

import org.jspecify.annotations.NullMarked;
