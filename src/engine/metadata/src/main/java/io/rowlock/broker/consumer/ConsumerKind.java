package io.rowlock.broker.consumer;

import java.util.Locale;

/** How a consumer stores its progress. The labels are stored, and users see them. */
public enum ConsumerKind {
    /** A classic, consumer or streams group, with committed offsets. */
    GROUP,
    /** A share group. */
    QUEUE,
    /** A group whose offsets {@code rowlock.consume} stores. */
    POSITION,
    INBOX,
    TABLE,
    /** Turns a topic's records into scheduled records. */
    INTAKE;

    public static ConsumerKind of(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT));
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the nodes read the topic for it. They report a sink's losses and obstacles themselves. */
    public boolean isSink() {
        return this == INBOX || this == TABLE || this == INTAKE;
    }
}
