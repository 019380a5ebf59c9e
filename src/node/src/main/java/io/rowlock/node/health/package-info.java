/** The health checks under {@code /q/health}. */
@NullMarked
package io.rowlock.node.health;

import org.jspecify.annotations.NullMarked;
