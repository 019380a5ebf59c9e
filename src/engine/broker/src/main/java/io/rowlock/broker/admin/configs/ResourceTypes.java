package io.rowlock.broker.admin.configs;

/** Kafka's codes for config resource types. */
public final class ResourceTypes {

    public static final byte TOPIC = 2;
    public static final byte BROKER = 4;
    public static final byte BROKER_LOGGER = 8;
    public static final byte CLIENT_METRICS = 16;
    public static final byte GROUP = 32;

    private ResourceTypes() {}
}
