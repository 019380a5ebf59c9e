package io.rowlock.net;

/**
 * How large a connection's next buffer is: a little more than it filled lately. A request keeps its whole buffer until it is answered,
 * so that with the largest one for everybody a thousand producers would hold eight times what they sent. Confined to the event loop.
 */
final class ReceiveBufferSizer {
    /** Room for a request with one full batch of a stock producer. */
    static final int MIN_BYTES = 20 * 1024;

    private final int maxBytes;
    private int recentFill;

    ReceiveBufferSizer(int mostBytes) {
        this.maxBytes = mostBytes;
    }

    /** So many bytes of a buffer are in use after a read. More than before counts at once, less by and by. */
    void filled(int bytes) {
        recentFill = Math.max(Math.min(bytes, maxBytes), recentFill - recentFill / 16);
    }

    /** Between {@link #min()} and the most that was given. */
    int next() {
        return (int) Math.min(maxBytes, Math.max(MIN_BYTES, recentFill * 5L / 4));
    }

    int min() {
        return Math.min(maxBytes, MIN_BYTES);
    }
}
