package io.rowlock.connector.support;

import io.rowlock.client.Admin;
import io.rowlock.client.NewTopic;
import io.rowlock.client.TopicDescription;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;

/**
 * Topics that a channel writes failed records to. Where one is missing it is made with as many partitions as the channel's own, so that
 * records may keep theirs. Thread-safe.
 */
public final class AuxiliaryTopics {

    /** What is not known, or not there. */
    public static final int UNKNOWN = 0;

    private static final System.Logger LOG = System.getLogger(AuxiliaryTopics.class.getName());

    /** Whatever the channel's topic takes, and headers with it; requests are not larger with Kafka's settings. */
    private static final Map<String, String> CONFIGS = Map.of("max.message.bytes", Integer.toString(100 << 20));

    private final Admin admin;

    public AuxiliaryTopics(Admin admin) {
        this.admin = admin;
    }

    /**
     * How many partitions a topic has that is to be like {@code model}. Asked each time, since somebody may have deleted it: a record for a
     * partition that is not there would wait for it. Never fails: brokers may make topics by themselves.
     */
    public Uni<Integer> ensureExists(String topic, String model) {
        return admin.describeTopics(List.of(topic, model))
                .chain(found -> {
                    TopicDescription own = found.get(topic);
                    TopicDescription other = found.get(model);
                    if (own != null || other == null) {
                        return Uni.createFrom().item(own == null ? UNKNOWN : own.partitions());
                    }
                    NewTopic wanted = new NewTopic(topic, other.partitions(), NewTopic.DEFAULT, CONFIGS);
                    return admin.createTopics(List.of(wanted)).replaceWith(other.partitions());
                })
                .onFailure()
                .invoke(failure ->
                        LOG.log(System.Logger.Level.WARNING, "Topic {0} was not made, because {1}", topic, failure))
                .onFailure()
                .recoverWithItem(UNKNOWN);
    }
}
