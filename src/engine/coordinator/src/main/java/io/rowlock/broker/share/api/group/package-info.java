/** Handlers for the APIs that a share group's coordinator serves. */
@NullMarked
package io.rowlock.broker.share.api.group;

import org.jspecify.annotations.NullMarked;
