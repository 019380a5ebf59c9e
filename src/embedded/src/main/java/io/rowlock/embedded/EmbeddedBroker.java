package io.rowlock.embedded;

import java.util.List;
import java.util.Map;

/**
 * A broker in this JVM, which any Kafka client uses by {@link #bootstrapServers()}. Several of them know nothing of each
 * other. Thread-safe; methods block, and are not for event loops.
 */
public final class EmbeddedBroker implements AutoCloseable {

    private final BrokerRuntime engine;
    private final BrokerAdmin administration;
    private final List<TopicToCreate> declared;
    private final Thread atExit = new Thread(this::closeAtExit, "rowlock-embedded-exit");
    /** Guarded by this. */
    private boolean closed;

    EmbeddedBroker(BrokerRuntime engine, List<TopicToCreate> declared) {
        this.engine = engine;
        this.administration = new BrokerAdmin(engine);
        this.declared = declared;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Says what the broker is to be like. */
    public static EmbeddedBrokerBuilder builder() {
        return new EmbeddedBrokerBuilder();
    }

    /** Starts one at a free port, with data that goes when it is closed. */
    public static EmbeddedBroker start() {
        return builder().start();
    }

    /** What clients take as {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return BrokerRuntime.HOST + ":" + engine.port();
    }

    /** Where it listens, on 127.0.0.1. */
    public int port() {
        return engine.port();
    }

    /**
     * Creates a topic; returns when clients can use it.
     *
     * @param partitions 1 or more
     * @throws EmbeddedBrokerException if there is one of that name, or the name cannot be one
     */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /**
     * As {@link #createTopic(String, int)}.
     *
     * @param configs the topic's settings under Kafka's names, such as {@code cleanup.policy}
     */
    public void createTopic(String name, int partitions, Map<String, String> configs) {
        administration.create(List.of(new TopicToCreate(name, partitions, configs)));
    }

    /**
     * Makes the broker as it was after its start, within milliseconds: without topics but those that it was started with, which
     * are empty, and without groups and committed offsets. What a group still consumes that has members at this moment stays,
     * because its application goes on: such topics lose their records alone, and their offsets go on. Producers without a group
     * find their topics created anew. Settings of the broker that were changed at run time stay.
     */
    public void reset() {
        new BrokerReset(administration, declared).run();
    }

    void createDeclared() {
        administration.createMissing(declared);
    }

    /** Stops the broker, and deletes its data if that is temporary. Does nothing the second time. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (Thread.currentThread() != atExit) {
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException exitHasBegun) {
                // Then the hook finds nothing left to do.
            }
        }
        engine.close();
    }

    private void closeAtExit() {
        close();
    }
}
