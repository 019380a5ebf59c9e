/** TODO */
@NullMarked
package io.rowlock.bench.broker;

import org.jspecify.annotations.NullMarked;
