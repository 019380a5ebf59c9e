package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** The connector that the contract was taken from. */
@LongTier
class SmallRyeKafkaPropagationTest extends PropagationContract {

    SmallRyeKafkaPropagationTest() {
        super(new SmallRyeKafkaDialect());
    }
}
