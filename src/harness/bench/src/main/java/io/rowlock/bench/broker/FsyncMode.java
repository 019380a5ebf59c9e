package io.rowlock.bench.broker;

/** Whose acknowledgement means that the record is on the disk, and not only in the page cache. */
public enum FsyncMode {
    NEITHER("neither syncs"),
    ROWLOCK("defaults (Rowlock syncs)"),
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
