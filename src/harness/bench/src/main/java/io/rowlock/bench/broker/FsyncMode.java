package io.rowlock.bench.broker;

/** The disk of a case. On each, Rowlock syncs a record before it acknowledges it, and Kafka does not. */
public enum FsyncMode {
    ROWLOCK("defaults (Rowlock syncs)"),
    SLOW("defaults, with 2 ms added to each sync");

    private final String title;

    FsyncMode(String title) {
        this.title = title;
    }

    @Override
    public String toString() {
        return title;
    }
}
