/** TODO */
@NullMarked
package io.rowlock.broker.cluster.election;

import org.jspecify.annotations.NullMarked;
