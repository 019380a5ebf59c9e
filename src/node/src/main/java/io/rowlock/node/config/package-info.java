/** Reads and validates the node's settings before anything starts. */
@NullMarked
package io.rowlock.node.config;

import org.jspecify.annotations.NullMarked;
