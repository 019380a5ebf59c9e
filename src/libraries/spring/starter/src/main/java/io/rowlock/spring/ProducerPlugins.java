package io.rowlock.spring;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.ProducerFactory;

/** Applies a producer factory's {@code interceptor.classes} and {@code partitioner.class} to the outbox's records. Thread-safe. */
final class ProducerPlugins<K, V> {

    private static final Log LOG = LogFactory.getLog(ProducerPlugins.class);

    private final ProducerFactory<K, V> producers;
    private final List<ProducerInterceptor<K, V>> interceptors;
    private final @Nullable Partitioner partitioner;

    @SuppressWarnings({"unchecked", "rawtypes"})
    ProducerPlugins(ProducerFactory<K, V> producers) {
        Map<String, Object> settings = producers.getConfigurationProperties();
        AbstractConfig config = new AbstractConfig(
                new ConfigDef()
                        .define(
                                ProducerConfig.INTERCEPTOR_CLASSES_CONFIG,
                                ConfigDef.Type.LIST,
                                List.of(),
                                ConfigDef.Importance.LOW,
                                "")
                        .define(
                                ProducerConfig.PARTITIONER_CLASS_CONFIG,
                                ConfigDef.Type.CLASS,
                                null,
                                ConfigDef.Importance.LOW,
                                ""),
                settings,
                false);
        Map<String, Object> clientId = Map.of(
                ProducerConfig.CLIENT_ID_CONFIG, settings.getOrDefault(ProducerConfig.CLIENT_ID_CONFIG, "outbox"));
        this.producers = producers;
        this.interceptors = (List) config.getConfiguredInstances(
                ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, ProducerInterceptor.class, clientId);
        this.partitioner =
                config.getConfiguredInstance(ProducerConfig.PARTITIONER_CLASS_CONFIG, Partitioner.class, clientId);
    }

    /** Like Kafka's producer, it continues after an interceptor has failed. */
    ProducerRecord<K, V> intercept(ProducerRecord<K, V> record) {
        ProducerRecord<K, V> result = record;
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            try {
                result = interceptor.onSend(result);
            } catch (RuntimeException e) {
                LOG.warn(interceptor.getClass().getName() + " has failed for a record of " + record.topic(), e);
            }
        }
        return result;
    }

    /** Returns null if the relay selects the partition. */
    @Nullable
    Integer partition(ProducerRecord<K, V> record, byte @Nullable [] key, byte @Nullable [] value) {
        if (record.partition() != null || partitioner == null) {
            return record.partition();
        }
        return partitioner.partition(record.topic(), record.key(), key, record.value(), value, cluster(record.topic()));
    }

    /** The factory's shared producer caches the metadata. */
    private Cluster cluster(String topic) {
        try (Producer<K, V> producer = producers.transactionCapable()
                ? producers.createNonTransactionalProducer()
                : producers.createProducer()) {
            List<PartitionInfo> partitions = producer.partitionsFor(topic);
            return new Cluster(
                    null,
                    partitions.stream()
                            .flatMap(each -> Stream.concat(Stream.of(each.leader()), Arrays.stream(each.replicas())))
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList(),
                    partitions,
                    Set.of(),
                    Set.of());
        }
    }
}
