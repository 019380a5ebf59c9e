/** The benchmark of schema validation. */
@NullMarked
package io.rowlock.bench.schema;

import org.jspecify.annotations.NullMarked;
