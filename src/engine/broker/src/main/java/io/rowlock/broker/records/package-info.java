/** The APIs that write, read and replicate the records of a partition. */
@NullMarked
package io.rowlock.broker.records;

import org.jspecify.annotations.NullMarked;
