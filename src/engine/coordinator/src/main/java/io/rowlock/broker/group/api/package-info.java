/** Request handlers for consumer groups and their committed offsets. */
@NullMarked
package io.rowlock.broker.group.api;

import org.jspecify.annotations.NullMarked;
