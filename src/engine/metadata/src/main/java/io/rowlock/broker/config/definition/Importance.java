package io.rowlock.broker.config.definition;

/** The importance of a setting, as in Kafka's documentation. */
public enum Importance {
    HIGH,
    MEDIUM,
    LOW
}
