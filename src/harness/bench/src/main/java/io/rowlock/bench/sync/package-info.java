/** TODO */
@NullMarked
package io.rowlock.bench.sync;

import org.jspecify.annotations.NullMarked;
