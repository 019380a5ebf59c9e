/** Measures the consumers of topics, reports their problems, and lets retention wait for them. */
@NullMarked
package io.rowlock.broker.lag;

import org.jspecify.annotations.NullMarked;
