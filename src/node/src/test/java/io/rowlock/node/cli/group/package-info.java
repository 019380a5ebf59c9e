@NullMarked
package io.rowlock.node.cli.group;

import org.jspecify.annotations.NullMarked;
