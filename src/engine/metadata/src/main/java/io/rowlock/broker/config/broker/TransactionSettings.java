package io.rowlock.broker.config.broker;

import java.time.Duration;

/**
 * The values of the broker's transaction settings.
 *
 * @param maxIds the limit on transactional ids that one node coordinates
 * @param maxPartitions the limit on partitions in one transaction
 */
public record TransactionSettings(
        int maxTimeoutMs, int idExpirationMs, Duration expiryInterval, int maxIds, int maxPartitions) {}
