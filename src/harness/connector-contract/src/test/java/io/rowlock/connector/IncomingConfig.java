package io.rowlock.connector;

import io.rowlock.embedded.EmbeddedBroker;
import java.util.HashMap;
import java.util.Map;

/** The configuration of an application with the incoming channel {@code in}, as most tests have it. */
final class IncomingConfig {

    static final String GROUP = "readers";

    private static final String STRINGS = "org.apache.kafka.common.serialization.StringDeserializer";

    private IncomingConfig() {}

    /** @param attributes of the channel, each followed by its value */
    static Map<String, String> of(Dialect dialect, EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = new HashMap<>();
        config.put("mp.messaging.connector." + dialect.connector() + ".bootstrap.servers", broker.bootstrapServers());
        config.put("mp.messaging.incoming.in.connector", dialect.connector());
        config.put("mp.messaging.incoming.in.topic", "topic");
        config.put("mp.messaging.incoming.in.group.id", GROUP);
        config.put("mp.messaging.incoming.in.auto.offset.reset", "earliest");
        // By which members hear of a rebalance.
        config.put("mp.messaging.incoming.in.heartbeat.interval.ms", "100");
        // How long the other connector lets its consumer leave the group, which the next test must not find.
        config.put("mp.messaging.incoming.in.default.api.timeout.ms", "60000");
        config.put("mp.messaging.incoming.in.value.deserializer", STRINGS);
        for (int i = 0; i < attributes.length; i += 2) {
            config.put("mp.messaging.incoming.in." + attributes[i], attributes[i + 1]);
        }
        return config;
    }

    /** Like {@link #ofRowlock}, without the settings that SmallRye's connector needs for the same results. */
    static Map<String, String> atDefaults(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = ofRowlock(broker, attributes);
        config.remove("mp.messaging.incoming.in.auto.offset.reset");
        return config;
    }

    /** For the connector of this project, with little patience for messages that a test leaves unacknowledged. */
    static Map<String, String> ofRowlock(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = of(new RowlockDialect(), broker, attributes);
        config.putIfAbsent("mp.messaging.incoming.in.revoke-timeout", "300");
        return config;
    }
}
