package io.rowlock.broker.assembly;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.log.journal.JournalConfig;

/**
 * The part of a broker's static configuration that belongs to no feature.
 *
 * @param durability the default for topics that set no flush policy
 * @param diskReserveBytes the disk space that records must leave free
 * @param diskThreads the size of the pool that opens, closes and deletes logs
 */
public record CoreConfig(
        int nodeId,
        Durability durability,
        long diskReserveBytes,
        BrokerSettings settings,
        int diskThreads,
        JournalConfig journal) {}
