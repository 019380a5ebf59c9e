/** Tests that use the archive and the published libraries outside the checkout. */
@NullMarked
package io.rowlock.distribution;

import org.jspecify.annotations.NullMarked;
