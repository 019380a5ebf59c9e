package io.rowlock.bench.broker;

/** Selects which brokers sync a record to disk before they acknowledge it. */
public enum FsyncMode {
    NEITHER("neither syncs"),
    ROWLOCK("defaults (Rowlock syncs)"),
    SLOW("defaults, with 2 ms added to each sync"),
    BOTH("both sync");

    private final String title;

    FsyncMode(String title) {
        this.title = title;
    }

    @Override
    public String toString() {
        return title;
    }
}
