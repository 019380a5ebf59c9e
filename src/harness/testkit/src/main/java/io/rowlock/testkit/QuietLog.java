package io.rowlock.testkit;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Suppresses logging until it is closed. Otherwise thousands of histories full of faults would log every step. */
public final class QuietLog implements AutoCloseable {

    /** Without this reference the logging system would forget the level. */
    private final Logger logger;

    private final @Nullable Level before;

    /** @param name of a logger, with all below it */
    public QuietLog(String name) {
        logger = Logger.getLogger(name);
        before = logger.getLevel();
        logger.setLevel(Level.OFF);
    }

    @Override
    public void close() {
        logger.setLevel(before);
    }
}
