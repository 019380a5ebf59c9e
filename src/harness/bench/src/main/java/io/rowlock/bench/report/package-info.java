/** Stores results, and formats them as tables and plots. */
@NullMarked
package io.rowlock.bench.report;

import org.jspecify.annotations.NullMarked;
