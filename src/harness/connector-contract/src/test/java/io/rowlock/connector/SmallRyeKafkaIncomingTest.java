package io.rowlock.connector;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.tier.LongTier;
import java.util.Map;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaIncomingTest extends IncomingContract {

    SmallRyeKafkaIncomingTest() {
        super(new SmallRyeKafkaDialect());
    }

    /** A graceful end would wait for the next commit that is due by time, and then may break off just that one: so there is neither. */
    @Override
    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = super.config(broker, attributes);
        config.put("mp.messaging.incoming.in.graceful-shutdown", "false");
        config.putIfAbsent("mp.messaging.incoming.in.auto.commit.interval.ms", "60000");
        return config;
    }

    @Override
    boolean mayReadTwice() {
        return true;
    }
}
