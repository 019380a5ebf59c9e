package io.rowlock.embedded;

import io.rowlock.broker.api.LogLevels;
import java.util.Map;

/** Exposes no loggers to clients, because the loggers belong to the host application. */
final class NoLogLevels implements LogLevels {

    @Override
    public Map<String, Level> effectiveLevels() {
        return Map.of();
    }

    @Override
    public void set(String logger, Level level) {
        throw unsupported(logger);
    }

    @Override
    public void unset(String logger) {
        throw unsupported(logger);
    }

    /** Unreachable: clients can change only the loggers that are listed. */
    private static IllegalStateException unsupported(String logger) {
        return new IllegalStateException("logger " + logger + " belongs to the host application");
    }
}
