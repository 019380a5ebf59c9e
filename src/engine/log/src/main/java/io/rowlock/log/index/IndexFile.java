package io.rowlock.log.index;

import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndex;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An index file that is read page by page, for a single lookup. Not thread-safe. */
public abstract class IndexFile implements Closeable {

    private static final int ENTRIES_PER_PAGE = TransactionIndexChecksums.ENTRIES_PER_PAGE;

    private final @Nullable DiskFile file;
    private final int entryBytes;
    private final int count;
    private final ByteBuffer page;
    private int pageFirst = -1;

    /** A missing file counts as an empty index, which only makes the lookup slower. */
    private IndexFile(Disk disk, Path path, int entryBytes, int countMax) throws IOException {
        this.entryBytes = entryBytes;
        file = openIfExists(disk, path);
        count = file == null ? 0 : (int) Math.min(countMax, file.size() / entryBytes);
        page = ByteBuffer.allocate(entryBytes * Math.min(count, ENTRIES_PER_PAGE));
    }

    private static @Nullable DiskFile openIfExists(Disk disk, Path path) throws IOException {
        try {
            return disk.openForRead(path);
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    public int count() {
        return count;
    }

    /** The page that holds the entry; the entry begins at {@link #positionInPage}. */
    final ByteBuffer load(int entry) throws IOException {
        int first = entry - entry % ENTRIES_PER_PAGE;
        if (first != pageFirst && file != null) {
            page.clear().limit(entryBytes * Math.min(count - first, ENTRIES_PER_PAGE));
            file.read((long) first * entryBytes, page);
            verify(first / ENTRIES_PER_PAGE, page.rewind());
            pageFirst = first;
        }
        return page;
    }

    /** Throws if a page that was just read is damaged. */
    void verify(int number, ByteBuffer content) throws IOException {}

    final int positionInPage(int entry) {
        return entry % ENTRIES_PER_PAGE * entryBytes;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    /** An offset index. */
    public static final class Offsets extends IndexFile implements OffsetIndex {
        public Offsets(Disk disk, Path path) throws IOException {
            super(disk, path, OffsetIndex.ENTRY_BYTES, Integer.MAX_VALUE);
        }

        @Override
        public int relativeOffset(int entry) throws IOException {
            return load(entry).getInt(positionInPage(entry));
        }

        @Override
        public int position(int entry) throws IOException {
            return load(entry).getInt(positionInPage(entry) + Integer.BYTES);
        }
    }

    /** A time index. */
    public static final class Times extends IndexFile implements TimeIndex {
        public Times(Disk disk, Path path) throws IOException {
            super(disk, path, TimeIndex.ENTRY_BYTES, Integer.MAX_VALUE);
        }

        @Override
        public long timestamp(int entry) throws IOException {
            return load(entry).getLong(positionInPage(entry));
        }

        @Override
        public int relativeOffset(int entry) throws IOException {
            return load(entry).getInt(positionInPage(entry) + Long.BYTES);
        }
    }

    /** A transaction index. Fetches depend on its content, so a missing file or a malformed entry is an error. */
    public static final class Transactions extends IndexFile implements TransactionIndex {

        private final Path path;
        private final @Nullable TransactionIndexChecksums expected;

        /** @param expected null to accept any content */
        public Transactions(Disk disk, Path path, @Nullable TransactionIndexChecksums expected) throws IOException {
            super(disk, path, AbortedTransaction.BYTES, expected == null ? Integer.MAX_VALUE : expected.count());
            this.path = path;
            this.expected = expected;
            if (super.file == null) {
                throw new NoSuchFileException(path.toString());
            }
            if (expected != null && count() < expected.count()) {
                close();
                throw new DamagedIndexException(path, "has shrunk, or its checksums are unreadable");
            }
        }

        @Override
        void verify(int number, ByteBuffer content) throws IOException {
            if (expected != null && !expected.matchesPage(number, content)) {
                throw new DamagedIndexException(path, "fails its CRC check");
            }
        }

        @Override
        public AbortedTransaction get(int entry) throws IOException {
            AbortedTransaction found = AbortedTransaction.decode(load(entry), positionInPage(entry));
            if (found == null) {
                throw new IOException("entry " + entry + " of " + path + " is malformed");
            }
            return found;
        }
    }
}
