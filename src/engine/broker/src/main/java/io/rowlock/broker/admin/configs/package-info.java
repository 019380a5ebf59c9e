/** Handlers that describe and alter topic settings, broker settings and log levels. */
@NullMarked
package io.rowlock.broker.admin.configs;

import org.jspecify.annotations.NullMarked;
