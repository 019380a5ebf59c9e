@NullMarked
package io.rowlock.node.rebuild;

import org.jspecify.annotations.NullMarked;
