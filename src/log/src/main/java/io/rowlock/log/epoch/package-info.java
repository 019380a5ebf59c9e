/** TODO */
@NullMarked
package io.rowlock.log.epoch;

import org.jspecify.annotations.NullMarked;
