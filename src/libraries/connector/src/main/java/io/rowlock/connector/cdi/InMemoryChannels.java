package io.rowlock.connector.cdi;

import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.ResultShapes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Does for the outgoing channels that a test has switched to SmallRye's in-memory connector what this connector would. Thread-safe. */
@ApplicationScoped
public class InMemoryChannels {

    private final Set<String> scheduledIds = ConcurrentHashMap.newKeySet();

    boolean has(String channel) {
        return attribute(channel, "connector").equals(Optional.of("smallrye-in-memory"));
    }

    /** Whether a result stands for several messages. */
    boolean splits(String channel, ChannelSignatures signatures) {
        Map<String, String> attributes = new HashMap<>();
        for (String name : Set.of("value.serializer", ResultShapes.ATTRIBUTE)) {
            attribute(channel, name).ifPresent(value -> attributes.put(name, value));
        }
        return has(channel)
                && new ResultShapes(channel, attributes, signatures).intent().orElse(false);
    }

    /** A scheduled message never becomes due here, so it can be cancelled once. */
    void sent(Message<?> message) {
        message.getMetadata(ScheduledDelivery.class)
                .map(ScheduledDelivery::getId)
                .ifPresent(scheduledIds::add);
    }

    boolean cancel(String id) {
        return scheduledIds.remove(id);
    }

    private static Optional<String> attribute(String channel, String name) {
        return ConfigProvider.getConfig()
                .getOptionalValue("mp.messaging.outgoing." + channel + "." + name, String.class);
    }
}
