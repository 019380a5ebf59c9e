/** The interface between handlers and connections, and what the handlers of all features share. */
@NullMarked
package io.rowlock.broker.api;

import org.jspecify.annotations.NullMarked;
