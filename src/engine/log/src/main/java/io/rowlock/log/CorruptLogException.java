package io.rowlock.log;

import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;

/**
 * Thrown for damage that a crash does not explain: invalid bytes that do not look like a torn write, or that lie below
 * the recovery point. Nothing was changed on disk.
 */
public final class CorruptLogException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The manual's steps for a log that a start rejects. */
    public static final String GUIDE = "docs/manage/troubleshooting.md#a-log-is-corrupt-at-startup";

    private final transient Path file;
    private final long position;

    public CorruptLogException(Path file, long position, String problem) {
        super(file + " is corrupt at position " + position + ": " + problem);
        this.file = file;
        this.position = position;
    }

    public Path file() {
        return file;
    }

    /** The repair steps for an operator. */
    public String advice() {
        return "Stop the node, and run rowlock check on its data directory. See " + GUIDE + ".";
    }

    /** The position of the first invalid byte. */
    public long position() {
        return position;
    }
}
