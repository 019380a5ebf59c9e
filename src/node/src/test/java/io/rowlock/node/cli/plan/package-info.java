@NullMarked
package io.rowlock.node.cli.plan;

import org.jspecify.annotations.NullMarked;
