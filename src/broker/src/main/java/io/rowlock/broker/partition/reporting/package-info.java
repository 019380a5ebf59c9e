/** TODO */
@NullMarked
package io.rowlock.broker.partition.reporting;

import org.jspecify.annotations.NullMarked;
