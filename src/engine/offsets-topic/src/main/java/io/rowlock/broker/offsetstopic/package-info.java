/** Publishes the committed offsets in the topic {@code __consumer_offsets}, for lag monitors. */
@NullMarked
package io.rowlock.broker.offsetstopic;

import org.jspecify.annotations.NullMarked;
