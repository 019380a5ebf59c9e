package io.rowlock.systemtest.process;

/** A broker or a cluster that clients can connect to. */
public interface Brokers {

    /** A {@code bootstrap.servers} value. */
    String bootstrap();
}
