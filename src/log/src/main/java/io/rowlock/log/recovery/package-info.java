/** TODO */
@NullMarked
package io.rowlock.log.recovery;

import org.jspecify.annotations.NullMarked;
