@NullMarked
package io.rowlock.node.cli.topic;

import org.jspecify.annotations.NullMarked;
