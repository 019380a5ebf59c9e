package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;

/** The connector that the contract was taken from. */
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
