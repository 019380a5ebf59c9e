package io.rowlock.broker.alert;

import io.rowlock.ports.async.OutageLogger;
import java.util.List;

/** Receives the current problems of a node's features. Not thread-safe. */
@FunctionalInterface
public interface AlertSink {

    /** What a user must be allowed to do. Nodes exchange these names. */
    enum Right {
        DESCRIBE_TOPIC,
        READ_TOPIC,
        /** For an error's text, which may name any topic. */
        DESCRIBE_ALL_TOPICS,
        DESCRIBE_TRANSACTION,
        DESCRIBE_GROUP
    }

    /** A sentence that follows a message for the users who have the right on the resource. */
    record Detail(Right right, String resource, String text) {
        public static Detail ofError(String text) {
            return new Detail(Right.DESCRIBE_ALL_TOPICS, "", firstLine(text));
        }
    }

    /** The further lines of PostgreSQL's errors may quote a row. */
    static String firstLine(String error) {
        return error.lines().findFirst().orElse("");
    }

    /**
     * @param topic only a user who may describe it sees the problem. Empty for a problem of the cluster
     * @param message says what is wrong and why, without credentials
     */
    void report(AlertKind kind, String topic, String message, List<Detail> details);

    default void report(AlertKind kind, String topic, String message) {
        report(kind, topic, message, List.of());
    }

    /** Reports the operation's failure, if it is failing. */
    default void report(AlertKind kind, OutageLogger operation) {
        String failure = operation.current();
        if (failure != null) {
            report(kind, "", failure);
        }
    }

    /** Like {@link #report(AlertKind, OutageLogger)}, but ignores a short outage. */
    default void reportLasting(AlertKind kind, OutageLogger operation) {
        String failure = operation.lasting();
        if (failure != null) {
            report(kind, "", firstLine(failure));
        }
    }
}
