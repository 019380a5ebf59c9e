/** The war of the ordinary year. The tests deploy it without the other package. */
@NullMarked
package io.rowlock.yearwar;

import org.jspecify.annotations.NullMarked;
