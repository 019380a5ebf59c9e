/** TODO */
@NullMarked
package io.rowlock.bench.workload;

import org.jspecify.annotations.NullMarked;
