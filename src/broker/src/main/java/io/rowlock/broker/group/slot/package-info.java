/** TODO */
@NullMarked
package io.rowlock.broker.group.slot;

import org.jspecify.annotations.NullMarked;
