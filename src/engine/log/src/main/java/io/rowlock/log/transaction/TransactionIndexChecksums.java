package io.rowlock.log.transaction;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** The number of entries that a transaction index must have, and a CRC32C of each page. Kafka's format has neither. Immutable. */
public final class TransactionIndexChecksums {

    /** Part of the file's format. */
    public static final int ENTRIES_PER_PAGE = 256;

    public static final TransactionIndexChecksums EMPTY = ofCount(0);

    /** No file has that many entries, so reads fail until a repair. */
    public static final TransactionIndexChecksums UNREADABLE = ofCount(Integer.MAX_VALUE);

    private final int count;
    private final int[] pages;

    private TransactionIndexChecksums(int count, int[] pages) {
        this.count = count;
        this.pages = pages;
    }

    /** Accepts any content, for the index of a release that stored no checksums. */
    public static TransactionIndexChecksums ofCount(int count) {
        return new TransactionIndexChecksums(count, new int[0]);
    }

    public static TransactionIndexChecksums of(TransactionIndexEntries entries) {
        return EMPTY.extendedTo(entries);
    }

    /** Treats a malformed file like that of an empty index, so that a start rebuilds both. */
    public static TransactionIndexChecksums decode(byte[] content) {
        IntBuffer in = ByteBuffer.wrap(content).asIntBuffer();
        int count = in.hasRemaining() ? in.get() : -1;
        if (count < 0 || in.remaining() != pagesOf(count)) {
            return EMPTY;
        }
        int[] pages = new int[in.remaining()];
        in.get(pages);
        return new TransactionIndexChecksums(count, pages);
    }

    public ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES * (1 + pages.length));
        out.asIntBuffer().put(count).put(pages);
        return out;
    }

    /** @param entries begin with those that this covers */
    public TransactionIndexChecksums extendedTo(TransactionIndexEntries entries) {
        int[] extended = Arrays.copyOf(pages, pagesOf(entries.count()));
        int first = Math.max(0, pages.length - 1);
        ByteBuffer bytes = entries.encode(first * ENTRIES_PER_PAGE);
        for (int page = first; page < extended.length; page++) {
            extended[page] = checksumOf(bytes.limit(
                    Math.min(bytes.capacity(), bytes.position() + ENTRIES_PER_PAGE * AbortedTransaction.BYTES)));
        }
        return new TransactionIndexChecksums(entries.count(), extended);
    }

    public int count() {
        return count;
    }

    /** Consumes the bytes. */
    public boolean matchesPage(int page, ByteBuffer bytes) {
        return pages.length == 0 || pages[page] == checksumOf(bytes);
    }

    public boolean matches(TransactionIndexEntries entries) {
        return count == entries.count() && (pages.length == 0 || Arrays.equals(pages, of(entries).pages));
    }

    private static int pagesOf(int entries) {
        return -Math.floorDiv(-entries, ENTRIES_PER_PAGE);
    }

    private static int checksumOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
