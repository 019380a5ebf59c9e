package io.rowlock.broker;

import io.rowlock.broker.assembly.CoreConfig;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.log.journal.JournalConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The static configuration of a broker.
 *
 * @param nodeId this node
 * @param durability the default for topics that set no flush policy
 * @param diskReserveBytes the disk space that records must leave free
 * @param settings Kafka's static broker settings
 * @param eventLoops the number of event loops that share a listener's connections
 * @param users created, if missing, before the client listeners open
 * @param journal the limits of the journal, which makes small appends durable together
 */
public record BrokerConfig(
        int nodeId,
        Durability durability,
        long diskReserveBytes,
        BrokerSettings settings,
        int eventLoops,
        List<InitialUser> users,
        JournalConfig journal,
        @Nullable BackupConfig backup) {

    /** Without a bucket. */
    public BrokerConfig(
            int nodeId,
            Durability durability,
            long diskReserveBytes,
            BrokerSettings settings,
            int eventLoops,
            List<InitialUser> users,
            JournalConfig journal) {
        this(nodeId, durability, diskReserveBytes, settings, eventLoops, users, journal, null);
    }

    /** Creates a config without a journal. */
    public BrokerConfig(
            int nodeId, Durability durability, long diskReserveBytes, BrokerSettings settings, int eventLoops) {
        this(nodeId, durability, diskReserveBytes, settings, eventLoops, List.of(), JournalConfig.OFF);
    }

    public BrokerConfig withJournal(JournalConfig other) {
        return new BrokerConfig(nodeId, durability, diskReserveBytes, settings, eventLoops, users, other, backup);
    }

    public BrokerConfig withBackup(@Nullable BackupConfig other) {
        return new BrokerConfig(
                nodeId,
                durability,
                diskReserveBytes,
                other == null ? settings : settings.withBucket(),
                eventLoops,
                users,
                journal,
                other);
    }

    /** The size of the pool that opens, closes and deletes logs. */
    public int diskThreads() {
        return eventLoops;
    }

    public CoreConfig core() {
        return new CoreConfig(nodeId, durability, diskReserveBytes, settings, diskThreads(), journal);
    }
}
