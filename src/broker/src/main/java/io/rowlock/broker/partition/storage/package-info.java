/** TODO */
@NullMarked
package io.rowlock.broker.partition.storage;

import org.jspecify.annotations.NullMarked;
