/** TODO */
@NullMarked
package io.rowlock.broker.cluster.memory;

import org.jspecify.annotations.NullMarked;
