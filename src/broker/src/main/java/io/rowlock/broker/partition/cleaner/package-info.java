/** TODO */
@NullMarked
package io.rowlock.broker.partition.cleaner;

import org.jspecify.annotations.NullMarked;
