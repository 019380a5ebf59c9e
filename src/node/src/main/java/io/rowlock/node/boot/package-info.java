/**
 * Startup and shutdown of a node: a list of steps, run forwards and backwards, and a message and exit code for each
 * startup failure.
 */
@NullMarked
package io.rowlock.node.boot;

import org.jspecify.annotations.NullMarked;
