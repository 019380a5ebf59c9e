/** TODO */
@NullMarked
package io.rowlock.broker.partition.isr;

import org.jspecify.annotations.NullMarked;
