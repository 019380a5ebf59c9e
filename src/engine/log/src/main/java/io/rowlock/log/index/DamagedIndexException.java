package io.rowlock.log.index;

import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;

/** A transaction index contradicts its checksums. Unlike a failed read, this lasts until a repair. */
public final class DamagedIndexException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    DamagedIndexException(Path file, String problem) {
        super(file + " " + problem);
    }
}
