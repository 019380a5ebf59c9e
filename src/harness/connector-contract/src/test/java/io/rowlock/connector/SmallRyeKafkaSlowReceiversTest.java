package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaSlowReceiversTest extends SlowReceiversContract {

    SmallRyeKafkaSlowReceiversTest() {
        super(new SmallRyeKafkaDialect());
    }
}
