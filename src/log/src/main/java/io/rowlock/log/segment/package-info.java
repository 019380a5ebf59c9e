/** TODO */
@NullMarked
package io.rowlock.log.segment;

import org.jspecify.annotations.NullMarked;
