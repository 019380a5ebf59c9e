@NullMarked
package io.rowlock.node.cli;

import org.jspecify.annotations.NullMarked;
