package io.rowlock.broker.api;

import java.util.Map;

/** The levels of this process's loggers, which Kafka's BROKER_LOGGER resources show and change (KIP-412). Thread-safe. */
public interface LogLevels {

    /** Kafka's name for the root logger. */
    String ROOT = "root";

    /** Kafka's levels. */
    enum Level {
        FATAL,
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }

    /** Returns every current logger with its effective level. */
    Map<String, Level> effectiveLevels();

    /** Sets a logger's level until the process exits. */
    void set(String logger, Level level);

    /** Removes a logger's own level, so that it inherits its parent's. */
    void unset(String logger);
}
