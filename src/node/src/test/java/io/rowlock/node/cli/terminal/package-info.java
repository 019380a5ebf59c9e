@NullMarked
package io.rowlock.node.cli.terminal;

import org.jspecify.annotations.NullMarked;
