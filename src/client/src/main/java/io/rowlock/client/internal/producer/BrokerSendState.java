package io.rowlock.client.internal.producer;

import java.time.Duration;

/** What is under way to one broker. Confined. */
final class BrokerSendState {

    /** As with Kafka's clients: more would only wait at the broker. */
    private static final int REQUESTS_MAX = 5;

    private int requests;
    private boolean isThrottled;
    private long notBeforeNanos;

    boolean canSend(long nowNanos) {
        isThrottled &= nowNanos - notBeforeNanos < 0;
        return requests < REQUESTS_MAX && !isThrottled;
    }

    void onRequestSent() {
        requests++;
    }

    void onResponse() {
        requests--;
    }

    /** The broker wants to hear nothing for so long (KIP-219). */
    void throttle(Duration pause, long nowNanos) {
        isThrottled = true;
        notBeforeNanos = nowNanos + pause.toNanos();
    }
}
