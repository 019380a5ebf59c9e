package io.rowlock.client;

import java.util.Arrays;

/** How the partitions of its topics are divided among a group's members. The group takes one that all members know. */
public enum Assignor {
    /**
     * Of each topic, each member gets neighbouring partitions: those of topics with equally many partitions go together. Everybody gives up
     * all partitions whenever the group changes.
     */
    RANGE("range", "RangeAssignor"),
    /** Everybody keeps what need not move, and goes on reading it meanwhile (KIP-429). */
    COOPERATIVE_STICKY("cooperative-sticky", "CooperativeStickyAssignor");

    private final String protocolName;
    private final String className;

    Assignor(String protocolName, String className) {
        this.protocolName = protocolName;
        this.className = className;
    }

    /**
     * @param name on the wire, or that of the class in Kafka's {@code partition.assignment.strategy}, with its package or without
     * @throws IllegalArgumentException for any other
     */
    public static Assignor of(String name) {
        String simple = name.substring(name.lastIndexOf('.') + 1).strip();
        return Arrays.stream(values())
                .filter(each -> each.protocolName.equals(simple) || each.className.equals(simple))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no assignor '" + name + "': it is one of range and cooperative-sticky"));
    }

    /** On the wire. */
    public String protocolName() {
        return protocolName;
    }
}
