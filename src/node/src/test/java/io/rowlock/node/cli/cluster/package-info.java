@NullMarked
package io.rowlock.node.cli.cluster;

import org.jspecify.annotations.NullMarked;
