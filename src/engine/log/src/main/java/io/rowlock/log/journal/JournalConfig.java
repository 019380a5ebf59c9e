package io.rowlock.log.journal;

/**
 * The limits of a journal.
 *
 * @param bytes the size up to which the journal's files grow in total; 0 turns the journal off
 * @param appendBytesMax a larger write to a log is synced in its segment file
 */
public record JournalConfig(long bytes, long appendBytesMax) {

    public static final JournalConfig OFF = new JournalConfig(0, 0);

    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final int GROUP_BYTES_MAX = 4 << 20;
    private static final int FILES_MIN = 4;
    private static final int WRITE_BACKS_PER_FILE = 16;
    private static final int BYTES_MIN = FILES_MIN * 4 * JournalFile.BLOCK_BYTES;

    public JournalConfig {
        if (bytes != 0 && bytes < BYTES_MIN) {
            throw new IllegalArgumentException("a journal needs at least " + BYTES_MIN + " bytes, but has " + bytes);
        }
    }

    int fileBytes() {
        return wholeBlocks(Math.min(FILE_BYTES_MAX, bytes / FILES_MIN));
    }

    /** How much the node lets a segment collect before it writes the segment back. It is 1 MiB, unless the journal is tiny. */
    public int writeBackBytes() {
        return fileBytes() / WRITE_BACKS_PER_FILE;
    }

    long filesMax() {
        return bytes / fileBytes();
    }

    /** The capacity of each group's buffer. */
    int groupBytes() {
        return wholeBlocks(Math.min(GROUP_BYTES_MAX, fileBytes() / 2));
    }

    private static int wholeBlocks(long bytes) {
        return (int) (bytes - bytes % JournalFile.BLOCK_BYTES);
    }
}
