@NullMarked
package io.rowlock.node.nativeimage;

import org.jspecify.annotations.NullMarked;
