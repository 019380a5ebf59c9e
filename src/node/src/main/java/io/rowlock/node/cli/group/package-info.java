/** The {@code group} command, for classic, consumer, share and streams groups. */
@NullMarked
package io.rowlock.node.cli.group;

import org.jspecify.annotations.NullMarked;
