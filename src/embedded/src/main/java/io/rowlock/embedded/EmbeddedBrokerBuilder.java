package io.rowlock.embedded;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an embedded broker is to be like. May start several brokers, one after the other; not thread-safe. */
public final class EmbeddedBrokerBuilder {

    /** Nobody who waits for a test wants Kafka's three seconds before each group's first rebalance. */
    private static final Map<String, String> DEFAULTS = Map.of("group.initial.rebalance.delay.ms", "0");

    private final Map<String, String> settings = new HashMap<>(DEFAULTS);
    private final List<TopicToCreate> topics = new ArrayList<>();
    private int port;
    private @Nullable Path dataDirectory;

    EmbeddedBrokerBuilder() {}

    /** Where to listen, on 127.0.0.1; 0, the default, for any free port. */
    public EmbeddedBrokerBuilder port(int number) {
        if (number < 0 || number > 65_535) {
            throw new IllegalArgumentException("a port is 0 to 65535, not " + number);
        }
        port = number;
        return this;
    }

    /**
     * Keeps records, topics, settings and committed offsets in a directory, which is created if there is none: the next broker
     * that is started with it goes on, also after this process was killed. After a crash of the machine the latest may be
     * missing. Without this the data is temporary.
     */
    public EmbeddedBrokerBuilder dataDirectory(Path directory) {
        dataDirectory = directory;
        return this;
    }

    /** Sets one of Kafka's broker settings, such as {@code num.partitions}; checked by {@link #start()}. */
    public EmbeddedBrokerBuilder setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    /** Has the broker start with a topic, unless kept data has it; it is there again after each {@link EmbeddedBroker#reset()}. */
    public EmbeddedBrokerBuilder topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /** As {@link #topic(String, int)}, with settings of the topic under Kafka's names, such as {@code cleanup.policy}. */
    public EmbeddedBrokerBuilder topic(String name, int partitions, Map<String, String> configs) {
        topics.add(new TopicToCreate(name, partitions, configs));
        return this;
    }

    /**
     * Starts the broker; returns once clients are served.
     *
     * @throws EmbeddedBrokerException if a setting is not one of Kafka's or cannot have its value, the port is taken, or the data
     *     cannot be written
     */
    public EmbeddedBroker start() {
        EmbeddedBroker broker =
                new EmbeddedBroker(BrokerRuntime.start(port, dataDirectory, checked()), List.copyOf(topics));
        try {
            broker.createDeclared();
        } catch (RuntimeException e) {
            broker.close();
            throw e;
        }
        return broker;
    }

    private BrokerSettings checked() {
        try {
            return BrokerSettings.of(settings);
        } catch (InvalidSettingException e) {
            throw new EmbeddedBrokerException(e.settingName() + ": " + e.getMessage(), e);
        }
    }
}
