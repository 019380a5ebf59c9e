package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** The connector that the contract was taken from. */
@LongTier
class SmallRyeKafkaSlowReceiversTest extends SlowReceiversContract {

    SmallRyeKafkaSlowReceiversTest() {
        super(new SmallRyeKafkaDialect());
    }
}
