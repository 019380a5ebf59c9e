/**
 * Creation and deletion of topics and partitions: validation and placement without I/O, then the metadata store calls.
 */
@NullMarked
package io.rowlock.broker.topic;

import org.jspecify.annotations.NullMarked;
