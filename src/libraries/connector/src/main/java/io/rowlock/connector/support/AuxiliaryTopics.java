package io.rowlock.connector.support;

import io.rowlock.client.Admin;
import io.rowlock.client.NewTopic;
import io.rowlock.client.TopicDescription;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;

/**
 * Creates missing dead-letter, retry and reply topics. A new topic gets the partition count of the channel's topic, so
 * that records can keep their partition. Thread-safe.
 */
public final class AuxiliaryTopics {

    /** The partition count of a topic that is missing or could not be described. */
    public static final int UNKNOWN = 0;

    private static final System.Logger LOG = System.getLogger(AuxiliaryTopics.class.getName());

    private static final int RECORD_BYTES_MAX = 100 << 20;

    /** Fits any record of the channel's topic plus the added headers: 100 MiB is Kafka's default request limit. */
    public static final Map<String, String> CONFIGS = Map.of("max.message.bytes", Integer.toString(RECORD_BYTES_MAX));

    /** Dead letters have no time limit, because their originals expire. */
    public static final Map<String, String> DEAD_LETTER_CONFIGS =
            Map.of("max.message.bytes", Integer.toString(RECORD_BYTES_MAX), "retention.ms", "-1");

    private final Admin admin;

    public AuxiliaryTopics(Admin admin) {
        this.admin = admin;
    }

    /**
     * Returns the partition count of a topic, and creates the topic like {@code model} if it is missing. Nothing is
     * cached: the topic may be deleted, and a record for a missing partition would wait for it. Never fails, because
     * the broker may auto-create the topic.
     */
    public Uni<Integer> ensureExists(String topic, String model) {
        return ensureExists(topic, model, CONFIGS);
    }

    /** Like {@link #ensureExists}, for dead letters. */
    public Uni<Integer> ensureExistsForDeadLetters(String topic, String model) {
        return ensureExists(topic, model, DEAD_LETTER_CONFIGS);
    }

    private Uni<Integer> ensureExists(String topic, String model, Map<String, String> configs) {
        return admin.describeTopics(List.of(topic, model))
                .chain(found -> {
                    TopicDescription own = found.get(topic);
                    TopicDescription other = found.get(model);
                    if (own != null || other == null) {
                        return Uni.createFrom().item(own == null ? UNKNOWN : own.partitions());
                    }
                    NewTopic wanted = new NewTopic(topic, other.partitions(), NewTopic.DEFAULT, configs);
                    return admin.createTopics(List.of(wanted)).replaceWith(other.partitions());
                })
                .onFailure()
                .invoke(failure -> LOG.log(
                        System.Logger.Level.WARNING, "Failed to describe or create topic {0}: {1}", topic, failure))
                .onFailure()
                .recoverWithItem(UNKNOWN);
    }
}
