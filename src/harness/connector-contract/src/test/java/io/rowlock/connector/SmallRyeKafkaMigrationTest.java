package io.rowlock.connector;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.tier.LongTier;
import java.util.Map;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaMigrationTest extends MigrationContract {

    SmallRyeKafkaMigrationTest() {
        super("smallrye-kafka");
    }

    /** A graceful shutdown would wait for the next periodic commit. */
    @Override
    Map<String, String> config(EmbeddedBroker broker, String serde, String... channels) {
        Map<String, String> config = super.config(broker, serde, channels);
        config.put("mp.messaging.connector.smallrye-kafka.graceful-shutdown", "false");
        return config;
    }
}
