/** The APIs of streams groups (KIP-1071). */
@NullMarked
package io.rowlock.broker.group.api.streams;

import org.jspecify.annotations.NullMarked;
