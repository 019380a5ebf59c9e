package io.rowlock.client;

import java.util.Locale;

/** Which records of transactions are read. */
public enum IsolationLevel {
    /** All, also those of transactions that were aborted or are still open. */
    READ_UNCOMMITTED(0),
    /** Only those of committed transactions; nothing from the first open one on. */
    READ_COMMITTED(1);

    private final byte code;

    IsolationLevel(int code) {
        this.code = (byte) code;
    }

    /**
     * @param name as in Kafka's configuration
     * @throws IllegalArgumentException for any other
     */
    public static IsolationLevel of(String name) {
        try {
            return valueOf(name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "isolation.level must be read_uncommitted or read_committed, not '" + name + "'", e);
        }
    }

    /** On the wire. */
    public byte code() {
        return code;
    }
}
