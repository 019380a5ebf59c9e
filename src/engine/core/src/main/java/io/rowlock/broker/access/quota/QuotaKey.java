package io.rowlock.broker.access.quota;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The quantities that a quota can limit, with Kafka's names. */
public enum QuotaKey {
    PRODUCER_BYTE_RATE(1),
    CONSUMER_BYTE_RATE(1),
    REQUEST_PERCENTAGE(1),

    /** Has the burst of Kafka's default window, because tools create many partitions at once. */
    CONTROLLER_MUTATION_RATE(11),

    CONNECTION_CREATION_RATE(1);

    private final int burstSeconds;

    QuotaKey(int burstSeconds) {
        this.burstSeconds = burstSeconds;
    }

    public String keyName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<QuotaKey> named(String name) {
        return Arrays.stream(values()).filter(key -> key.keyName().equals(name)).findFirst();
    }

    /** Whether the value must be a whole number. */
    public boolean isIntegral() {
        return this != REQUEST_PERCENTAGE && this != CONTROLLER_MUTATION_RATE;
    }

    /** An idle client may use this many seconds of its quota at once. */
    int burstSeconds() {
        return burstSeconds;
    }
}
