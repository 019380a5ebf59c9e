/** TODO */
@NullMarked
package io.rowlock.broker.cluster.store;

import org.jspecify.annotations.NullMarked;
