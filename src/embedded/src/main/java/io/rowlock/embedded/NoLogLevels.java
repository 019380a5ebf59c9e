package io.rowlock.embedded;

import io.rowlock.broker.api.configs.LogLevels;
import java.util.Map;

/** The loggers belong to the process around the broker: clients neither see nor change them. */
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

    /** Never met: only loggers that are shown can be changed. */
    private static IllegalStateException unsupported(String logger) {
        return new IllegalStateException("logger " + logger + " belongs to the process around the broker");
    }
}
