/** Tests a backup with a temporary node that shares nothing with production. */
@NullMarked
package io.rowlock.node.drill;

import org.jspecify.annotations.NullMarked;
