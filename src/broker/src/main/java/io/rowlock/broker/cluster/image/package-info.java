/** TODO */
@NullMarked
package io.rowlock.broker.cluster.image;

import org.jspecify.annotations.NullMarked;
