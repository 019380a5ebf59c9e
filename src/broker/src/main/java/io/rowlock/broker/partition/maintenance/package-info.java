/** TODO */
@NullMarked
package io.rowlock.broker.partition.maintenance;

import org.jspecify.annotations.NullMarked;
