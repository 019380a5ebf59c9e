package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaChannelsTest extends ChannelsContract {

    SmallRyeKafkaChannelsTest() {
        super(new SmallRyeKafkaDialect());
    }

    @Override
    boolean mayBroadcastEarly() {
        return true;
    }
}
