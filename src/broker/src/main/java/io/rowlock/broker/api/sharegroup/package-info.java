/** Handlers for the APIs that a share group's coordinator serves. */
@NullMarked
package io.rowlock.broker.api.sharegroup;

import org.jspecify.annotations.NullMarked;
