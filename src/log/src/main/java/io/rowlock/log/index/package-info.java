/** TODO */
@NullMarked
package io.rowlock.log.index;

import org.jspecify.annotations.NullMarked;
