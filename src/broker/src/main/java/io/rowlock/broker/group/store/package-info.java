/** TODO */
@NullMarked
package io.rowlock.broker.group.store;

import org.jspecify.annotations.NullMarked;
