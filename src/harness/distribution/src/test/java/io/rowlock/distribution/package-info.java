/** Tests that publish the libraries and use them from projects outside the checkout. */
@NullMarked
package io.rowlock.distribution;

import org.jspecify.annotations.NullMarked;
