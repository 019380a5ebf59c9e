package io.rowlock.broker.cluster.feature;

/**
 * The features that this release supports. Level 0 is off.
 *
 * <p>Each feature has a <i>floor</i>, which is its level in the previous release. No node serves below it, so code checks only the
 * levels above the floor.
 */
public enum Feature {
    TOPIC_CONFIGS("rowlock.topic.config.version", 1, 1),
    SECURITY("rowlock.security.version", 1, 1),
    SECRET_ROTATION("rowlock.secret.rotation.version", 1, 1),
    OUTBOX("rowlock.outbox.version", 1, 1),
    JOURNAL("rowlock.journal.version", 2, 2),
    SLOTS("rowlock.slot.version", 1, 1),
    BALANCER("rowlock.balancer.version", 1, 1),
    DECLARATIONS("rowlock.declaration.version", 1, 1),
    LINKS("rowlock.link.version", 1, 1),
    OBJECT_STORAGE("rowlock.object.storage.version", 1, 1),
    SINKS("rowlock.sink.version", 1, 1),
    SCHEMA_VALIDATION("rowlock.schema.validation.version", 1, 1),
    DELEGATION_TOKENS("rowlock.delegation.token.version", 1, 1),
    CLIENT_METRICS("rowlock.client.metrics.version", 1, 1),
    RECOVERY("rowlock.recovery.version", 1, 1),
    CONTINUED_TOPICS("rowlock.continued.topic.version", 1, 1),
    FULL_DISKS("rowlock.full.disk.version", 1, 1),
    BACKUP_PROBLEMS("rowlock.backup.problem.version", 1, 1),
    CONSUMERS("rowlock.consumer.version", 1, 1),

    /** Kafka's feature. Level 2 makes clients use version 2 of the transaction protocol (KIP-890). */
    TRANSACTIONS("transaction.version", 2, 2),
    /** Kafka's feature for consumer groups (KIP-848). */
    CONSUMER_GROUPS("group.version", 1, 1),
    /** Kafka's feature for share groups (KIP-932). Level 2 adds their dead-letter topics (KIP-1191). */
    SHARE_GROUPS("share.version", 2, 2),
    /** Kafka's feature for streams groups (KIP-1071). */
    STREAMS_GROUPS("streams.version", 1, 1),

    /** Level 1 allows attaching databases, and what the safe defaults store and send. Release 1.2.0 would ignore it, or could not read it. */
    SAFE_DEFAULTS("rowlock.defaults.version", 0, 1);

    private final String featureName;
    private final int floor;
    private final int maxLevel;

    Feature(String featureName, int floor, int maxLevel) {
        this.featureName = featureName;
        this.floor = floor;
        this.maxLevel = maxLevel;
    }

    /** The name that is stored, and that {@code kafka-features} shows. */
    public String featureName() {
        return featureName;
    }

    int floor() {
        return floor;
    }

    public int maxLevel() {
        return maxLevel;
    }
}
