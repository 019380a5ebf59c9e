/** The contract of the group store, its data types, and its in-memory implementation. */
@NullMarked
package io.rowlock.broker.group.store;

import org.jspecify.annotations.NullMarked;
