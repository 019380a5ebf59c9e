package io.rowlock.broker.config.broker;

import static io.rowlock.broker.config.SettingLayers.DURATION_MS_MAX;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingLayers;

/**
 * The log cleaner's settings. Limits are totals for all threads, and sizes are in bytes.
 *
 * @param enabled whether the cleaner runs
 */
public record CleanerValues(
        boolean enabled,
        int threads,
        double bytesPerSecondMax,
        long keyBytesMax,
        double keyLoadFactor,
        int bufferBytes,
        long backoffMs) {

    /** Kafka's minimum. With less, a compaction would cover almost nothing of a log. */
    private static final long KEY_BYTES_PER_THREAD_MIN = 1 << 20;

    public static CleanerValues read(SettingLayers layers) {
        return new CleanerValues(
                layers.booleanOf(BrokerConfigs.LOG_CLEANER_ENABLE),
                layers.intOf(BrokerConfigs.LOG_CLEANER_THREADS),
                Double.parseDouble(layers.value(BrokerConfigs.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND)),
                layers.longOf(BrokerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE),
                Double.parseDouble(layers.value(BrokerConfigs.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR)),
                layers.intOf(BrokerConfigs.LOG_CLEANER_IO_BUFFER_SIZE),
                Math.min(DURATION_MS_MAX, layers.longOf(BrokerConfigs.LOG_CLEANER_BACKOFF_MS)));
    }

    public void checkConsistency() {
        if (keyBytesMax / threads < KEY_BYTES_PER_THREAD_MIN) {
            String name = BrokerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE.name();
            throw new InvalidSettingException(
                    name,
                    name + "=" + keyBytesMax + " is too small for "
                            + BrokerConfigs.LOG_CLEANER_THREADS.name() + "=" + threads + ": write at least "
                            + threads * KEY_BYTES_PER_THREAD_MIN);
        }
    }
}
