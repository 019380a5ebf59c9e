/** The APIs of streams groups (KIP-1071). */
@NullMarked
package io.rowlock.broker.api.streamsgroup;

import org.jspecify.annotations.NullMarked;
