package io.rowlock.spring.listener;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Requests the ids of a consumer's topics with an admin client, because Kafka's consumer does not reveal them. Confined
 * to its thread.
 *
 * <p>A new id rewinds the partition. If the broker that responds has not seen the re-creation of the topic yet, it goes
 * unnoticed until the consumer next updates its metadata.
 */
final class TopicIds implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Leaves time to try another broker if one is frozen. */
    private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    private final Consumer<?, ?> consumer;
    private final Map<String, Object> settings;
    private final Map<String, UUID> ids = new HashMap<>();

    /** The consumer's metadata of each topic, from just before its id was requested. */
    private final Map<String, List<PartitionInfo>> metadata = new HashMap<>();

    private @Nullable Admin admin;

    TopicIds(Consumer<?, ?> consumer, Map<String, Object> consumerSettings) {
        this.consumer = consumer;
        this.settings = adminSettings(consumerSettings);
    }

    static Map<String, Object> adminSettings(Map<String, Object> consumerSettings) {
        Map<String, Object> settings = new HashMap<>(consumerSettings);
        settings.remove(AdminClientConfig.CLIENT_ID_CONFIG);
        settings.remove(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG);
        settings.putIfAbsent(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MILLIS);
        return settings;
    }

    /** Returns the id that the last refresh of the partition has found. */
    UUID of(TopicPartition partition) {
        return Objects.requireNonNull(ids.get(partition.topic()));
    }

    void refresh(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> metadata.remove(partition.topic()));
        refreshIfMetadataChanged(partitions);
    }

    /**
     * The consumer fetches by topic id, so it must update its metadata before it can read a re-created topic. Each update replaces the
     * list that {@link Consumer#partitionsFor} returns, even with an equal one. While the list is the same object, no request is needed.
     */
    @SuppressWarnings("ReferenceEquality")
    void refreshIfMetadataChanged(Collection<TopicPartition> partitions) {
        Map<String, List<PartitionInfo>> changed = new HashMap<>();
        for (TopicPartition partition : partitions) {
            List<PartitionInfo> current = consumer.partitionsFor(partition.topic(), TIMEOUT);
            if (current != metadata.get(partition.topic())) {
                changed.put(partition.topic(), current);
            }
        }
        if (!changed.isEmpty()) {
            describe(changed.keySet()).forEach((topic, description) -> {
                Uuid id = description.topicId();
                ids.put(topic, new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
            });
            metadata.putAll(changed);
        }
    }

    private Map<String, TopicDescription> describe(Set<String> topics) {
        if (admin == null) {
            admin = Admin.create(settings);
        }
        try {
            return admin.describeTopics(topics).allTopicNames().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw new KafkaException("The request for the ids of the topics " + topics + " failed", e);
        } catch (TimeoutException e) {
            // The next attempt starts at the bootstrap servers, in case all brokers have moved.
            close();
            throw new KafkaException(
                    "No broker returned the ids of the topics " + topics + " within " + TIMEOUT.toSeconds() + " s");
        }
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }
}
