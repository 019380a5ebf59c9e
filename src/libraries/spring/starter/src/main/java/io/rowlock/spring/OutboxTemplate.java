package io.rowlock.spring;

import io.micrometer.observation.ObservationRegistry;
import java.sql.Types;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.micrometer.KafkaRecordSenderContext;
import org.springframework.kafka.support.micrometer.KafkaTemplateObservation;
import org.springframework.kafka.support.micrometer.KafkaTemplateObservation.DefaultKafkaTemplateObservationConvention;
import org.springframework.kafka.support.micrometer.KafkaTemplateObservationConvention;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Writes records in the current database transaction, at once or for a due time. A record reaches its topic once if the transaction
 * commits, and never otherwise. Thread-safe.
 */
public final class OutboxTemplate<K extends @Nullable Object, V extends @Nullable Object> {

    private static final String PRODUCE = "SELECT rowlock.produce(?::text, ?::bytea, ?::bytea, ?::jsonb, ?::integer)";

    /** Named arguments give the record's parameters the positions that they have in {@link #PRODUCE}. */
    private static final String SCHEDULE =
            "SELECT rowlock.schedule(topic => ?::text, key => ?::bytea, value => ?::bytea,"
                    + " headers => ?::jsonb, partition => ?::integer, id => ?::text, due => ?::timestamptz)";

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final RelayWakeUp wakeUp;
    private final Serializer<K> keys;
    private final Serializer<V> values;
    private final @Nullable ProducerPlugins<K, V> plugins;
    private final ObservationRegistry observations;
    private final @Nullable KafkaTemplateObservationConvention convention;

    /** Uses the serializers, the interceptors and the partitioner of a producer factory. */
    public OutboxTemplate(DataSource dataSource, ProducerFactory<K, V> producers) {
        this(
                dataSource,
                serializer(producers.getKeySerializer(), producers.getConfigurationProperties(), true),
                serializer(producers.getValueSerializer(), producers.getConfigurationProperties(), false),
                new ProducerPlugins<>(producers),
                ObservationRegistry.NOOP,
                null);
    }

    /** Uses serializers that are already configured. */
    public OutboxTemplate(DataSource dataSource, Serializer<K> keys, Serializer<V> values) {
        this(dataSource, keys, values, null, ObservationRegistry.NOOP, null);
    }

    private OutboxTemplate(
            DataSource dataSource,
            Serializer<K> keys,
            Serializer<V> values,
            @Nullable ProducerPlugins<K, V> plugins,
            ObservationRegistry observations,
            @Nullable KafkaTemplateObservationConvention convention) {
        this.dataSource = dataSource;
        this.jdbc = new JdbcTemplate(dataSource);
        this.wakeUp = new RelayWakeUp(dataSource);
        this.keys = keys;
        this.values = values;
        this.plugins = plugins;
        this.observations = observations;
        this.convention = convention;
    }

    /**
     * Returns a template that observes each record as {@code KafkaTemplate} does, so that a tracer adds its headers.
     *
     * @param convention null for Spring Kafka's names and tags
     */
    public OutboxTemplate<K, V> withObservations(
            ObservationRegistry observations, @Nullable KafkaTemplateObservationConvention convention) {
        return new OutboxTemplate<>(dataSource, keys, values, plugins, observations, convention);
    }

    @SuppressWarnings("unchecked")
    private static <T> Serializer<T> serializer(
            @Nullable Serializer<T> given, Map<String, Object> settings, boolean isKey) {
        Serializer<T> serializer = given;
        if (serializer == null) {
            String setting =
                    isKey ? ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG : ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG;
            if (!(ConfigDef.parseType(setting, settings.get(setting), ConfigDef.Type.CLASS) instanceof Class<?> type)) {
                throw new IllegalArgumentException("The outbox needs the producer setting " + setting);
            }
            serializer = BeanUtils.instantiateClass(type, Serializer.class);
        }
        serializer.configure(settings, isKey);
        return serializer;
    }

    DataSource dataSource() {
        return dataSource;
    }

    /** Writes a record without a key. */
    public void send(String topic, @Nullable V value) {
        send(topic, null, value);
    }

    /** Writes a record to the partition that Kafka's Java producer selects for the key. */
    public void send(String topic, @Nullable K key, @Nullable V value) {
        send(new ProducerRecord<>(topic, key, value));
    }

    /**
     * Writes a record with its headers and its partition, if it has one. JPA's changes are flushed first, unless the key and the value
     * are simple values such as strings.
     *
     * @throws IllegalTransactionStateException without a transaction of the data source, or after its commit or rollback
     * @throws IllegalArgumentException if the record has a timestamp
     * @throws org.springframework.dao.DataAccessException if the database rejects the record, for example because of its size
     */
    public void send(ProducerRecord<K, V> record) {
        write(PRODUCE, record);
    }

    /** Schedules a record without headers, as {@link #schedule(String, Instant, ProducerRecord)} does. */
    public void schedule(String id, Instant due, String topic, @Nullable K key, @Nullable V value) {
        schedule(id, due, new ProducerRecord<>(topic, key, value));
    }

    /**
     * Writes a record that reaches its topic at the due time, by the database's clock. Fails as {@link #send(ProducerRecord)} does.
     *
     * @param id names the record for {@link #cancel}
     * @throws org.springframework.dao.DuplicateKeyException if a pending record has this id
     */
    public void schedule(String id, Instant due, ProducerRecord<K, V> record) {
        // PostgreSQL would round to the nearest microsecond, which can be early.
        write(
                SCHEDULE,
                record,
                id,
                due.plusNanos(999).truncatedTo(ChronoUnit.MICROS).toString());
    }

    /**
     * Cancels a scheduled record, if the transaction commits.
     *
     * @return false if it is too late, or if the id is unknown
     * @throws IllegalTransactionStateException without a transaction of the data source
     */
    public boolean cancel(String id) {
        requireTransaction("Cancelling the record " + id);
        return Boolean.TRUE.equals(jdbc.queryForObject("SELECT rowlock.cancel(?::text)", Boolean.class, id));
    }

    private void requireTransaction(String subject) {
        if (!TransactionScope.isOpen(dataSource)) {
            throw new IllegalTransactionStateException(subject
                    + " needs an open transaction of the outbox's data source. Use a @Transactional method."
                    + " After a commit, as in a @TransactionalEventListener, it needs the propagation REQUIRES_NEW");
        }
    }

    private void write(String sql, ProducerRecord<K, V> record, String... furtherParameters) {
        requireTransaction("A record for topic " + record.topic());
        if (record.timestamp() != null) {
            throw new IllegalArgumentException("A record for topic " + record.topic()
                    + " sets a timestamp, which the outbox cannot store. Remove it, or send it in a header");
        }
        // Tracers and serializers add headers, which must not change the caller's record.
        ProducerRecord<K, V> copy = new ProducerRecord<>(
                record.topic(), record.partition(), record.key(), record.value(), record.headers());
        if (mayHoldEntity(record.key()) || mayHoldEntity(record.value())) {
            TransactionScope.flushEntities();
        }
        Header[] given = copy.headers().toArray();
        KafkaTemplateObservation.TEMPLATE_OBSERVATION
                .observation(
                        convention,
                        DefaultKafkaTemplateObservationConvention.INSTANCE,
                        () -> new KafkaRecordSenderContext(copy, "outboxTemplate", () -> null),
                        observations)
                .observe(() -> {
                    removeReplaced(copy.headers(), given);
                    execute(sql, plugins == null ? copy : plugins.intercept(copy), furtherParameters);
                });
        TransactionSynchronizationManager.registerSynchronization(wakeUp);
    }

    private static boolean mayHoldEntity(@Nullable Object payload) {
        return payload != null && !BeanUtils.isSimpleProperty(payload.getClass());
    }

    /** Spring Kafka 3 adds a tracer's headers to those of a forwarded record, instead of replacing them. */
    @SuppressWarnings("ReferenceEquality")
    private static void removeReplaced(Headers headers, Header[] given) {
        for (Header header : headers.toArray()) {
            if (Arrays.stream(given).noneMatch(each -> each == header)) {
                headers.remove(header.key()).add(header);
            }
        }
    }

    private void execute(String sql, ProducerRecord<K, V> record, String[] furtherParameters) {
        Headers headers = record.headers();
        byte[] key = keys.serialize(record.topic(), headers, record.key());
        byte[] value = values.serialize(record.topic(), headers, record.value());
        Integer partition = plugins == null ? record.partition() : plugins.partition(record, key, value);
        jdbc.query(
                sql,
                produce -> {
                    produce.setString(1, record.topic());
                    produce.setBytes(2, key);
                    produce.setBytes(3, value);
                    produce.setString(4, json(headers.toArray()));
                    produce.setObject(5, partition, Types.INTEGER);
                    for (int i = 0; i < furtherParameters.length; i++) {
                        produce.setString(6 + i, furtherParameters[i]);
                    }
                },
                row -> {});
    }

    private static @Nullable String json(Header[] headers) {
        return headers.length == 0
                ? null
                : Arrays.stream(headers).map(OutboxTemplate::json).collect(Collectors.joining(",", "[", "]"));
    }

    private static String json(Header header) {
        String name = header.key()
                .chars()
                .mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : String.valueOf((char) c))
                .collect(Collectors.joining());
        return header.value() == null
                ? "{\"key\":\"" + name + "\",\"value\":null}"
                : "{\"key\":\"" + name + "\",\"base64\":\""
                        + Base64.getEncoder().encodeToString(header.value()) + "\"}";
    }
}
