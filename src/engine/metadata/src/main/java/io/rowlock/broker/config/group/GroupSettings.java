package io.rowlock.broker.config.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effective settings of a group id for each group type, including the broker-wide ones that apply to it. */
public record GroupSettings(Consumer consumer, Share share, Streams streams) {

    /**
     * The settings that all three types have.
     *
     * @param assignmentIntervalMs the minimum time between two target assignments
     * @param maxSize the limit on members
     */
    public record Membership(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int maxSize) {}

    /**
     * The settings of a consumer group (KIP-848).
     *
     * @param assignors not empty; the first is the default
     * @param upgradeAllowed whether a classic group with members may become a consumer group
     * @param downgradeAllowed whether a consumer group with only classic members may become a classic group
     */
    public record Consumer(
            Membership membership, List<String> assignors, boolean upgradeAllowed, boolean downgradeAllowed) {}

    /**
     * The settings of a share group (KIP-932).
     *
     * @param maxRecordLocks the limit on in-flight records in one share-partition
     * @param maxShareSessions the limit for all groups on a node
     */
    public record Share(
            Membership membership,
            int recordLockDurationMs,
            int deliveryCountLimit,
            int maxRecordLocks,
            OffsetReset autoOffsetReset,
            boolean readCommitted,
            boolean renewEnabled,
            DeadLetters deadLetters,
            int maxShareSessions,
            RetryBackoff retryBackoff) {}

    /**
     * The dead-letter settings of a share group (KIP-1191).
     *
     * @param topic null for the group's default topic, and empty for none. It has not been checked against {@code requiredPrefix}
     * @param copyRecord whether the original key, value and headers are written too
     */
    public record DeadLetters(@Nullable String topic, boolean copyRecord, String requiredPrefix, boolean autoCreate) {

        public boolean hasTopic() {
            return topic == null || !topic.isEmpty();
        }

        /** The start of the default topics' names. */
        public String defaultPrefix() {
            return requiredPrefix.isEmpty() ? "dlq." : requiredPrefix;
        }
    }

    /** The settings of a streams group (KIP-1071). */
    public record Streams(
            Membership membership,
            int standbyReplicas,
            int warmupReplicas,
            int initialRebalanceDelayMs,
            int taskOffsetIntervalMs,
            long acceptableRecoveryLag,
            List<String> rackAwareTags) {}
}
