/** Connects share groups and share-partitions to a broker. */
@NullMarked
package io.rowlock.broker.share.api;

import org.jspecify.annotations.NullMarked;
