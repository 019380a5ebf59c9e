package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaPropagationTest extends PropagationContract {

    SmallRyeKafkaPropagationTest() {
        super(new SmallRyeKafkaDialect());
    }
}
