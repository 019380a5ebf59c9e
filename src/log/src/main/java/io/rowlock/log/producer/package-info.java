/** TODO */
@NullMarked
package io.rowlock.log.producer;

import org.jspecify.annotations.NullMarked;
