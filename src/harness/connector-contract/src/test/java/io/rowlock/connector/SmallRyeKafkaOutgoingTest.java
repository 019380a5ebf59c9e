package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaOutgoingTest extends OutgoingContract {

    SmallRyeKafkaOutgoingTest() {
        super(new SmallRyeKafkaDialect());
    }
}
