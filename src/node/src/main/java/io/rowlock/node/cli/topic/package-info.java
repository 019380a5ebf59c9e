/** The {@code topic} command. */
@NullMarked
package io.rowlock.node.cli.topic;

import org.jspecify.annotations.NullMarked;
