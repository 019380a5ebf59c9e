package io.rowlock.bench;

/** Whose acknowledgement means that the record is on the disk, and not only in the page cache. */
enum Synced {
    NEITHER("neither syncs"),
    ROWLOCK("defaults (Rowlock syncs)"),
    BOTH("both sync");

    private final String title;

    Synced(String title) {
        this.title = title;
    }

    @Override
    public String toString() {
        return title;
    }
}
