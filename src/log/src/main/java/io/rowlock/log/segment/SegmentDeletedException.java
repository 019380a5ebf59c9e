package io.rowlock.log.segment;

import java.io.IOException;
import java.nio.file.Path;

/** A segment left the log after a reader had found it: a newer view tells what is there now. */
public final class SegmentDeletedException extends IOException {

    private static final long serialVersionUID = 1L;

    public SegmentDeletedException(Path file) {
        super(file + " was deleted");
    }
}
