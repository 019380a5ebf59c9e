package io.rowlock.broker.api;

import java.time.Duration;

/** The timeout that a request states. */
public final class RequestTimeout {

    private RequestTimeout() {}

    /** A negative timeout becomes 0. */
    public static Duration ofMillis(int timeoutMs) {
        return Duration.ofMillis(Math.max(0, timeoutMs));
    }
}
