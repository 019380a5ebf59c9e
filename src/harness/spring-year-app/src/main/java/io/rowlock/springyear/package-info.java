/** An application that books each payment once for each of its listeners. */
@NullMarked
package io.rowlock.springyear;

import org.jspecify.annotations.NullMarked;
