/** TODO */
@NullMarked
package io.rowlock.broker.group.queue;

import org.jspecify.annotations.NullMarked;
