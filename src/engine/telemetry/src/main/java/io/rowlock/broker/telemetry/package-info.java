/** Client metrics (KIP-714): the subscriptions, the decoding of pushed metrics, and each client's latest values. */
@NullMarked
package io.rowlock.broker.telemetry;

import org.jspecify.annotations.NullMarked;
