package io.rowlock.broker.partition.storage;

import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.UnsyncedTopics;
import java.io.IOException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Lets records be acknowledged before they are synced only once the data directory says so. After a power loss that alone tells what may
 * be gone: until the next start the node or the topic may be set to something else. Thread-safe, never blocks.
 */
public final class UnsyncedAckGate {

    private static final System.Logger LOG = System.getLogger(UnsyncedAckGate.class.getName());

    private final LogDirectory directory;
    private final Durability durability;
    private final Executor diskPool;
    private final Set<UUID> requested = ConcurrentHashMap.newKeySet();

    /** @param durability what the node promises where topics do not say otherwise */
    public UnsyncedAckGate(LogDirectory directory, Durability durability, Executor diskPool) {
        this.directory = directory;
        this.durability = durability;
        this.diskPool = diskPool;
    }

    /** What counts for a topic at this moment where {@code wanted} is what it is set to: that, or for a while one that syncs first. */
    public FlushPolicy effectivePolicy(UUID topic, FlushPolicy wanted) {
        if (wanted.syncBeforeAck() || directory.unsyncedTopics().contains(topic)) {
            return wanted;
        }
        if (requested.add(topic)) {
            diskPool.execute(() -> persist(topic));
        }
        return directory.unsyncedTopics().contains(topic)
                ? wanted
                : new FlushPolicy(true, wanted.everyMessages(), wanted.everyMillis());
    }

    private void persist(UUID topic) {
        try {
            directory.addUnsyncedTopics(durability == Durability.FSYNC ? UnsyncedTopics.of(topic) : UnsyncedTopics.ALL);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot note in {0} that topic {1} is acknowledged before it is synced: {2}. It is synced first until the"
                            + " next start.",
                    directory.root(),
                    topic,
                    e.getMessage());
        }
    }
}
