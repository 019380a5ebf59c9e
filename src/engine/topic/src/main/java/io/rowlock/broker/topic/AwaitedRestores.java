package io.rowlock.broker.topic;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.ports.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The deleted topics that clients or outbox rows have recently needed, and that were not auto-created because they can be restored. Thread-safe. */
public final class AwaitedRestores {

    private static final long REPORTED_FOR_MILLIS = 60_000;

    private final Clock clock;
    private final Map<String, Long> neededAtMillis = new ConcurrentSkipListMap<>();

    public AwaitedRestores(Clock clock) {
        this.clock = clock;
    }

    /** See {@link AutoTopicCreation#awaitRestore}. */
    @Nullable
    UUID await(String name, MetadataImage image) {
        DeletedName deleted = DeletedName.awaitingRestore(image, name, clock.wallMillis());
        if (deleted == null) {
            return null;
        }
        if (neededAtMillis.put(name, clock.wallMillis()) == null) {
            forgetOld();
        }
        return deleted.formerId();
    }

    /** See {@link DeletedName#recent}. */
    @Nullable
    DeletedName recentlyDeleted(String name, MetadataImage image) {
        return DeletedName.recent(image, name, clock.wallMillis());
    }

    private void forgetOld() {
        neededAtMillis.values().removeIf(time -> clock.wallMillis() - time > REPORTED_FOR_MILLIS);
    }

    public void report(MetadataImage image, AlertSink alerts) {
        forgetOld();
        for (String name : neededAtMillis.keySet()) {
            DeletedName deleted = DeletedName.awaitingRestore(image, name, clock.wallMillis());
            if (deleted != null) {
                alerts.report(
                        AlertKind.TOPIC_AWAITS_RESTORE,
                        name,
                        "Topic " + name
                                + " is deleted, and clients or outbox rows wait for it. It has SQL consumers, so it is not auto-created while it can be restored, until "
                                + Instant.ofEpochMilli(deleted.restorableUntilMillis()) + ".");
            }
        }
    }
}
