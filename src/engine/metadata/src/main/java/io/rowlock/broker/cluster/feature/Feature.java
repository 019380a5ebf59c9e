package io.rowlock.broker.cluster.feature;

/** The features that this release supports. Level 0 is off, and is the behaviour of release d81aebf. */
public enum Feature {

    /** Level 1 stores the topic configs that have no effect. Release d81aebf stops serving a topic that has one. */
    TOPIC_CONFIGS("rowlock.topic.config.version", 1),

    /** Level 1 allows secured listeners, users, ACLs and quotas, and makes nodes authenticate each other. */
    SECURITY("rowlock.security.version", 1),
    /** Level 1 allows rotating the cluster secret. Release 80f7a89e would accept only one secret at a time. */
    SECRET_ROTATION("rowlock.secret.rotation.version", 1),

    /** Level 1 allows the outbox relay, and {@code rowlock.consume} in the cluster's database. */
    OUTBOX("rowlock.outbox.version", 1),

    /**
     * Level 1 lets nodes confirm records through their journal, which release d81aebf would not replay. Level 2 allows
     * overlapping commits and a separate journal directory, which release 80f7a89e would not replay.
     */
    JOURNAL("rowlock.journal.version", 2),

    /** Level 1 allows more than 64 coordinator slots. */
    SLOTS("rowlock.slot.version", 1),
    /** Kafka's feature. Level 1 allows transactions, and level 2 makes clients use version 2 of their protocol (KIP-890). */
    TRANSACTIONS("transaction.version", 2),
    /** Kafka's feature. Level 1 allows consumer groups (KIP-848). */
    CONSUMER_GROUPS("group.version", 1),
    /** Kafka's feature. Level 1 allows share groups (KIP-932), and level 2 their dead-letter topics (KIP-1191). */
    SHARE_GROUPS("share.version", 2),
    /** Kafka's feature. Level 1 allows streams groups (KIP-1071). */
    STREAMS_GROUPS("streams.version", 1),
    /** Level 1 allows the balancer. Release 80f7a89e would place replicas on retiring nodes, and not throttle its moves. */
    BALANCER("rowlock.balancer.version", 1),
    /** Level 1 allows {@code rowlock apply}, whose requests release 80f7a89e does not serve. */
    DECLARATIONS("rowlock.declaration.version", 1),

    /** Level 1 allows cluster links and sealed topics. Release 80f7a89e would not keep their topics read-only. */
    LINKS("rowlock.link.version", 1),
    /** Level 1 allows uploads to a bucket, and tiered topics. Release 80f7a89e would report its local start as the log start. */
    OBJECT_STORAGE("rowlock.object.storage.version", 1),
    /** Level 1 allows sinks, which read topics with the peer API SinkRead. */
    SINKS("rowlock.sink.version", 1),
    /** Level 1 allows the topic settings for schema validation. Release 80f7a89e stops serving a topic that has one. */
    SCHEMA_VALIDATION("rowlock.schema.validation.version", 1),

    /** Level 1 allows delegation tokens. Release 80f7a89e would reject their logins, and keep those of a deleted user. */
    DELEGATION_TOKENS("rowlock.delegation.token.version", 1),

    /** Level 1 allows subscriptions to client metrics. A client stops pushing for good if it meets release 80f7a89e. */
    CLIENT_METRICS("rowlock.client.metrics.version", 1),

    /**
     * Level 1 allows inboxes, topic restores, demotions, stored losses, {@code remote.log.outage.policy}, {@code deletion.protection},
     * and links that encrypt credentials, copy share groups and take over
     * tiered topics. Release 18d862f0 would store a share group's offsets as a consumer group's, and send encrypted passwords to a source.
     */
    RECOVERY("rowlock.recovery.version", 1),
    /** Level 1 lets a re-created topic continue its offsets, and a deleted one await its restore. Release 960139fc would start each log at offset 0. */
    CONTINUED_TOPICS("rowlock.continued.topic.version", 1),

    /** Level 1 demotes a node whose disk is full. Release 960139fc cannot read that cause. */
    FULL_DISKS("rowlock.full.disk.version", 1),
    /** Level 1 stores the topics of the backup's problems. After lost commits, release 960139fc would compare that entry like an ACL. */
    BACKUP_PROBLEMS("rowlock.backup.problem.version", 1),
    /** Level 1 allows {@code retention.consumers}, and measures consumers with the peer API InspectOffsets. */
    CONSUMERS("rowlock.consumer.version", 1),

    /** Level 1 allows what the safe defaults store and send. Release 5bdda9de would ignore it, or could not read it. */
    SAFE_DEFAULTS("rowlock.defaults.version", 1);

    private final String featureName;
    private final int maxLevel;

    Feature(String featureName, int maxLevel) {
        this.featureName = featureName;
        this.maxLevel = maxLevel;
    }

    /** The name that is stored, and that {@code kafka-features} shows. */
    public String featureName() {
        return featureName;
    }

    public int maxLevel() {
        return maxLevel;
    }
}
