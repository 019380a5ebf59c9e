/** Detects sick nodes, has them demoted, and lets them return. */
@NullMarked
package io.rowlock.broker.demotion;

import org.jspecify.annotations.NullMarked;
