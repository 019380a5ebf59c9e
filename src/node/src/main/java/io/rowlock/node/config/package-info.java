/** Declares and validates the node's settings. */
@NullMarked
package io.rowlock.node.config;

import org.jspecify.annotations.NullMarked;
