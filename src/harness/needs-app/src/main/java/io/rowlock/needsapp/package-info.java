/** A service with many kinds of channel. Each reports the payments that it has processed. */
@NullMarked
package io.rowlock.needsapp;

import org.jspecify.annotations.NullMarked;
