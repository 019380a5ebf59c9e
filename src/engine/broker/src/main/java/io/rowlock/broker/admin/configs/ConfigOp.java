package io.rowlock.broker.admin.configs;

import org.jspecify.annotations.Nullable;

/**
 * A requested operation on one setting.
 *
 * @param operation Kafka's code (KIP-339); not validated yet
 */
record ConfigOp(byte operation, String name, @Nullable String value) {

    static final byte SET = 0;
    static final byte DELETE = 1;
    static final byte APPEND = 2;
    static final byte SUBTRACT = 3;

    static ConfigOp set(String name, @Nullable String value) {
        return new ConfigOp(SET, name, value);
    }

    boolean isKnown() {
        return operation >= SET && operation <= SUBTRACT;
    }

    /** The operation's name in Kafka's error messages. */
    String operationName() {
        return switch (operation) {
            case SET -> "SET";
            case DELETE -> "DELETE";
            case APPEND -> "APPEND";
            case SUBTRACT -> "SUBTRACT";
            default -> Byte.toString(operation);
        };
    }
}
