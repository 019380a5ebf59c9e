/** The Prometheus export under {@code /q/metrics}. */
@NullMarked
package io.rowlock.node.prometheus;

import org.jspecify.annotations.NullMarked;
