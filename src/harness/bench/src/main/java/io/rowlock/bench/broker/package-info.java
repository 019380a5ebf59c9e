/** Starts and controls the brokers under test. */
@NullMarked
package io.rowlock.bench.broker;

import org.jspecify.annotations.NullMarked;
