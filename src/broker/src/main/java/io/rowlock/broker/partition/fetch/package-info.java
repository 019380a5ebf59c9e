/** TODO */
@NullMarked
package io.rowlock.broker.partition.fetch;

import org.jspecify.annotations.NullMarked;
