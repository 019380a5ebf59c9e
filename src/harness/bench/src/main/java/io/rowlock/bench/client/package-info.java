/** Contains the clients that generate load. */
@NullMarked
package io.rowlock.bench.client;

import org.jspecify.annotations.NullMarked;
