package io.rowlock.broker.coordinator.store.group;

/** Recognizes the commits of Rowlock's libraries by their metadata. Their groups get the first offsets of a re-created topic. */
public final class LibraryOffsets {

    /** Of an exactly-once consumer, which takes any other metadata for an operator's reset. */
    public static final String SQL = "rowlock-sql";

    /** Of any other consumer that must skip no record. */
    public static final String KEEP = "rowlock-keep";

    /** Begins the metadata of a commit with acknowledged records behind it. */
    public static final String RANGES_PREFIX = "rowlock:";

    private LibraryOffsets() {}

    /** Returns the metadata for a further offset of the same group, which is empty for other clients. */
    public static String markOf(String metadata) {
        if (metadata.startsWith(RANGES_PREFIX)) {
            return KEEP;
        }
        return metadata.equals(SQL) || metadata.equals(KEEP) ? metadata : "";
    }
}
