package io.rowlock.broker.access.quota;

/**
 * Meters one group of clients against one quota. The balance may become negative, and the clients then wait until it is zero again.
 * The rate is passed with each call, so a changed quota applies at once. Thread-safe.
 */
final class TokenBucket {

    /** Bounds the wait, so that it fits {@code throttle_time_ms} for any rate. */
    private static final double MAX_WAIT_SECONDS = 24 * 3600;

    private final int burstSeconds;
    private double rate;
    private double balance;
    private long updatedAtNanos;

    TokenBucket(double rate, int burstSeconds, long nowNanos) {
        this.burstSeconds = burstSeconds;
        this.rate = rate;
        this.balance = rate * burstSeconds;
        this.updatedAtNanos = nowNanos;
    }

    /** Takes {@code amount}, and returns the nanoseconds until the balance is zero again. */
    synchronized long take(double amount, double currentRate, long nowNanos) {
        refill(nowNanos);
        rate = currentRate;
        balance = Math.min(balance, rate * burstSeconds) - amount;
        return balance >= 0 ? 0 : (long) (Math.min(-balance / rate, MAX_WAIT_SECONDS) * 1e9);
    }

    /** Takes {@code amount} unless the wait is already over {@code maxWaitNanos}. Returns the wait, negated if it took nothing. */
    synchronized long takeUnlessWaiting(double amount, double currentRate, long nowNanos, long maxWaitNanos) {
        long before = take(0, currentRate, nowNanos);
        return before > maxWaitNanos ? -before : take(amount, currentRate, nowNanos);
    }

    /** Whether a new bucket would be in the same state. */
    synchronized boolean isFull(long nowNanos) {
        refill(nowNanos);
        return balance >= rate * burstSeconds;
    }

    private void refill(long nowNanos) {
        // Another thread may have read the clock later, and come first.
        if (nowNanos - updatedAtNanos > 0) {
            balance += rate * (nowNanos - updatedAtNanos) / 1e9;
            updatedAtNanos = nowNanos;
        }
    }
}
