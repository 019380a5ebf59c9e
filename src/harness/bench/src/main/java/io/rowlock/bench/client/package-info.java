/** TODO */
@NullMarked
package io.rowlock.bench.client;

import org.jspecify.annotations.NullMarked;
