package io.rowlock.broker.partition.storage;

import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.UnsyncedTopics;
import java.io.IOException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Allows acknowledgements before the sync only after that is recorded in the data directory. After a power loss only
 * this record shows which topics may have lost data, because settings can change before the next start. Thread-safe,
 * never blocks.
 */
public final class UnsyncedAckGate {

    private static final System.Logger LOG = System.getLogger(UnsyncedAckGate.class.getName());

    private final LogDirectory directory;
    private final Durability durability;
    private final Executor diskPool;
    private final Set<UUID> requested = ConcurrentHashMap.newKeySet();

    /** @param durability the node's default for topics without a flush policy */
    public UnsyncedAckGate(LogDirectory directory, Durability durability, Executor diskPool) {
        this.directory = directory;
        this.durability = durability;
        this.diskPool = diskPool;
    }

    /** Returns {@code configured}, or a policy that syncs first until the data directory has recorded the topic. */
    public FlushPolicy effectivePolicy(UUID topic, FlushPolicy configured) {
        if (configured.syncBeforeAck() || directory.unsyncedTopics().contains(topic)) {
            return configured;
        }
        if (requested.add(topic)) {
            diskPool.execute(() -> persist(topic));
        }
        return directory.unsyncedTopics().contains(topic)
                ? configured
                : new FlushPolicy(
                        true, configured.everyMessages(), configured.everyMillis(), configured.leaderMayAckAlone());
    }

    private void persist(UUID topic) {
        try {
            directory.addUnsyncedTopics(durability == Durability.FSYNC ? UnsyncedTopics.of(topic) : UnsyncedTopics.ALL);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot record in {0} that topic {1} allows unsynced acknowledgements: {2}. Until the "
                            + "next start, its records are synced before they are acknowledged.",
                    directory.root(),
                    topic,
                    e.getMessage());
        }
    }
}
