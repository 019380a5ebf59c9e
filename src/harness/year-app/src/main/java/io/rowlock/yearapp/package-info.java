/** An application that books each payment once for each of its channels. */
@NullMarked
package io.rowlock.yearapp;

import org.jspecify.annotations.NullMarked;
