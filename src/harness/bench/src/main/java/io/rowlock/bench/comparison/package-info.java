/** TODO */
@NullMarked
package io.rowlock.bench.comparison;

import org.jspecify.annotations.NullMarked;
