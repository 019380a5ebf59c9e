package io.rowlock.broker.alert;

import io.rowlock.ports.async.OutageLogger;

/** Receives the current problems of a node's features. Not thread-safe. */
@FunctionalInterface
public interface AlertSink {

    /** Starts the part of a message that quotes records. Only a user who may read the topic sees it. */
    String RECORDS = " First records: ";

    /**
     * @param topic only a user who may describe it sees the problem. Empty for a problem of the cluster
     * @param message says what is wrong and why, without credentials
     */
    void report(AlertKind kind, String topic, String message);

    /** Reports the operation's failure, if it is failing. */
    default void report(AlertKind kind, OutageLogger operation) {
        String failure = operation.current();
        if (failure != null) {
            report(kind, "", failure);
        }
    }
}
