/** The test tiers: the default one, and those that {@code -Psafety} and {@code -Plong} select. */
@NullMarked
package io.rowlock.testkit.tier;

import org.jspecify.annotations.NullMarked;
