package io.rowlock.ports;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A file system. Only implementations of this interface pass paths to the operating system. Thread-safe.
 *
 * <p>A file's content and length are durable after {@link DiskFile#sync()}. Its creation, rename or deletion is durable
 * after {@link #syncDirectory(Path)} on its directory.
 */
public interface Disk {

    /** The alignment that {@link #openForDirectWrites} requires. */
    int DIRECT_BLOCK_BYTES = 4096;

    /** Opens for reading and writing; creates an empty file if there is none. */
    DiskFile openOrCreate(Path file) throws IOException;

    /**
     * Like {@link #openOrCreate}, but writes bypass the page cache where the system allows it. They still need a sync. The
     * position, length and memory address of each write must be multiples of {@link #DIRECT_BLOCK_BYTES}.
     */
    default DiskFile openForDirectWrites(Path file) throws IOException {
        return openOrCreate(file);
    }

    /** Opens an existing file for reading only. Throws {@link NoSuchFileException} if there is none. */
    DiskFile openForRead(Path file) throws IOException;

    /** The whole content; meant for small files. Throws {@link NoSuchFileException} if there is none. */
    byte[] readAll(Path file) throws IOException;

    /**
     * Replaces a small file atomically: writes and syncs a temporary file, renames it over {@code file}, and syncs the
     * directory. After a crash the file has either its old or its new content.
     */
    void replace(Path file, byte[] content) throws IOException;

    /** Like {@link #replace}, for content with secrets. Where files have POSIX permissions, only the owner can read it. */
    default void replacePrivate(Path file, byte[] content) throws IOException {
        replace(file, content);
    }

    /** Creates a file for secrets. Where files have POSIX permissions, it replaces an existing one, and only the owner can read it. */
    default void createPrivate(Path file) throws IOException {
        openOrCreate(file).close();
    }

    boolean exists(Path path) throws IOException;

    /** The wall-clock time of the last write to a file, in milliseconds. A rename does not change it. */
    long lastModifiedMillis(Path file) throws IOException;

    /** Whether names that differ only in case are the same file. The given file exists, and its name has lower-case letters. */
    default boolean ignoresCase(Path file) throws IOException {
        return exists(file.resolveSibling(String.valueOf(file.getFileName()).toUpperCase(Locale.ROOT)));
    }

    /** Creates a directory with its parents; does nothing if it exists. */
    void createDirectories(Path directory) throws IOException;

    /** See {@link PrivateFiles#close}. */
    default void makePrivate(Path directory, Predicate<String> isOwn) throws IOException {}

    /** The names (not paths) of what a directory holds, in no particular order. */
    List<String> list(Path directory) throws IOException;

    /** Renames within one file system, replacing an existing file. */
    void move(Path from, Path to) throws IOException;

    /** Deletes a file or an empty directory; does nothing if there is none. */
    void deleteIfExists(Path path) throws IOException;

    /** Like {@link #deleteIfExists}, for a file that nobody has open. A large one may free its space over the next seconds. */
    default void deleteUnused(Path file) throws IOException {
        deleteIfExists(file);
    }

    /** Makes creations, renames and deletions in {@code directory} durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Bytes that can still be written to the file system that holds {@code path}. */
    long usableBytes(Path path) throws IOException;

    /** The bytes in use on the file system that holds {@code path}. Blocks that are reserved for root are neither used nor usable. */
    long usedBytes(Path path) throws IOException;

    /** The total size of the file system that holds {@code path}, in bytes. */
    long totalBytes(Path path) throws IOException;

    /** Identifies the current page cache, as one line of text. If the id changes, unsynced writes may be lost. */
    String pageCacheId();

    /** The bytes that this process has read from disks, and not from the page cache. Returns -1 where the system does not tell. */
    default long bytesReadFromDisks() {
        return -1;
    }

    /**
     * Takes an exclusive lock that the operating system releases when this process ends, however it ends; creates the file
     * if there is none. Returns null if another process, or another caller in this one, holds it.
     */
    @Nullable
    DiskLock tryLock(Path file) throws IOException;

    /**
     * Whether another process, or another caller in this one, holds the lock on {@code file}; takes none and writes nothing.
     */
    boolean isLockedByAnother(Path file) throws IOException;

    /** A held lock; closing releases it. */
    interface DiskLock extends AutoCloseable {
        @Override
        void close() throws IOException;
    }
}
