/** TODO */
@NullMarked
package io.rowlock.log.retention;

import org.jspecify.annotations.NullMarked;
