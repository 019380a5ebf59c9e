/** TODO */
@NullMarked
package io.rowlock.bench.report;

import org.jspecify.annotations.NullMarked;
