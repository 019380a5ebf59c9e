/** TODO */
@NullMarked
package io.rowlock.broker.cluster.membership;

import org.jspecify.annotations.NullMarked;
