package io.rowlock.broker.erasure;

import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What the erasure needs from its node.
 *
 * @param thread may block on the disk for a long time
 * @param intervalMaxMillis the time between two runs of the bucket's collector
 */
public record ErasureContext(
        int nodeId,
        MetadataAccess metadata,
        Supplier<BrokerSettings> settings,
        Supplier<BucketProgress> bucket,
        long intervalMaxMillis,
        long diskReserveBytes,
        Clock clock,
        Scheduler scheduler,
        Executor thread) {

    private static final long INTERVAL_MIN_MILLIS = 1_000;

    MetadataImage image() {
        return metadata.cache().image();
    }

    /** 0 if the erasure is off. */
    long intervalMillis() {
        long setting = settings.get().erasureIntervalMillis();
        return setting == 0 ? 0 : Math.max(INTERVAL_MIN_MILLIS, Math.min(setting, intervalMaxMillis));
    }
}
