package io.rowlock.ports;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Separates errors that an operator can fix from a broken disk. Java throws the same exception for both. */
final class DiskErrors {

    /** A file system may need this much for its own structures when a file is created or extended. */
    private static final long OVERHEAD_BYTES = 64 << 10;

    /** Loads the class now, because a process without a free file descriptor may be unable to. */
    private final SystemError tooManyOpenFiles = SystemError.TOO_MANY_OPEN_FILES;

    /**
     * Maps a failure to a specific exception. Creating, renaming and syncing a directory can also fail on a full disk.
     */
    IOException classify(IOException e) {
        if (SystemError.NO_SPACE.matches(e)) {
            return new DiskFullException(String.valueOf(e.getMessage()), e);
        }
        if (tooManyOpenFiles.matches(e)) {
            return new TooManyOpenFilesException(String.valueOf(e.getMessage()), e);
        }
        return e;
    }

    /**
     * Classifies a failure to add {@code bytes} to {@code path}. If the message is unknown, as under a locale that translates it, the free
     * space decides.
     */
    IOException classifyWrite(IOException e, Path path, long bytes) {
        IOException classified = classify(e);
        boolean unspecific =
                classified.getClass() == IOException.class || classified.getClass() == FileSystemException.class;
        Path directory = path.toAbsolutePath().getParent();
        try {
            if (unspecific
                    && directory != null
                    && Files.getFileStore(directory).getUsableSpace() < bytes + OVERHEAD_BYTES) {
                return new DiskFullException(String.valueOf(e.getMessage()), e);
            }
        } catch (IOException spaceUnknown) {
            e.addSuppressed(spaceUnknown);
        }
        return classified;
    }

    /** Whether the file system does not implement the operation. */
    boolean isUnsupported(IOException e) {
        return SystemError.NOT_SUPPORTED.matches(e);
    }
}
