/** The two test tiers: the default one, and the long one that {@code -Plong} selects. */
@NullMarked
package io.rowlock.testkit.tier;

import org.jspecify.annotations.NullMarked;
