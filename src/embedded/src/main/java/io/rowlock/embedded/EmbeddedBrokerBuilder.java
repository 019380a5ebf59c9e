package io.rowlock.embedded;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Configures and starts an {@link EmbeddedBroker}. One builder can start several brokers in turn. Not thread-safe. */
public final class EmbeddedBrokerBuilder {

    /** Kafka's default would delay each group's first rebalance in a test by 3 seconds. */
    private static final Map<String, String> DEFAULTS = Map.of("group.initial.rebalance.delay.ms", "0");

    private final Map<String, String> settings = new HashMap<>(DEFAULTS);
    private final List<TopicToCreate> topics = new ArrayList<>();
    private int port;
    private @Nullable Path dataDirectory;

    EmbeddedBrokerBuilder() {}

    /** Sets the port to listen on at 127.0.0.1. The default, 0, selects a free port. */
    public EmbeddedBrokerBuilder port(int number) {
        if (number < 0 || number > 65_535) {
            throw new IllegalArgumentException("port must be 0 to 65535, not " + number);
        }
        port = number;
        return this;
    }

    /**
     * Persists records, topics, settings and committed offsets in a directory, which is created if necessary. Without a
     * directory, the data is temporary.
     *
     * <p>The next broker that starts with the directory continues from this data, even if the process was killed. After
     * a crash of the machine, the latest writes may be missing.
     */
    public EmbeddedBrokerBuilder dataDirectory(Path directory) {
        dataDirectory = directory;
        return this;
    }

    /** Sets one of Kafka's broker settings, such as {@code num.partitions}. {@link #start()} validates it. */
    public EmbeddedBrokerBuilder setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    /**
     * Declares a topic. It is created at the start unless it exists, and again by each {@link EmbeddedBroker#reset()}.
     */
    public EmbeddedBrokerBuilder topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /** Like {@link #topic(String, int)}, with topic settings under Kafka's names, such as {@code cleanup.policy}. */
    public EmbeddedBrokerBuilder topic(String name, int partitions, Map<String, String> configs) {
        topics.add(new TopicToCreate(name, partitions, configs));
        return this;
    }

    /**
     * Starts the broker, and returns when it serves clients.
     *
     * @throws EmbeddedBrokerException if a setting is unknown or invalid, the port is in use, or the data cannot be
     *     written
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
