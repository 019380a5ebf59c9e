/** TODO */
@NullMarked
package io.rowlock.bench.measure;

import org.jspecify.annotations.NullMarked;
