package io.rowlock.quarkus.test;

import static io.rowlock.quarkus.test.Waits.poll;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.SentRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.connector.ProducerRecord;
import io.rowlock.connector.serde.DefaultSerde;
import io.rowlock.quarkus.ObjectMapperDeserializer;
import io.rowlock.quarkus.ObjectMapperSerializer;
import io.rowlock.quarkus.runtime.WireFormat;
import io.rowlock.quarkus.runtime.testing.TestChannels;
import io.rowlock.quarkus.runtime.testing.TestDatabases;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends and awaits records in a test. Inject it into a {@code @QuarkusTest}.
 *
 * <p>Keys and values have the formats that channels use by default: Kafka's for strings, numbers and bytes, and JSON for other types. Use
 * {@code byte[]} for any other format. A wait that times out throws an {@link AssertionError} that lists what did arrive, and
 * which records have failed in the application. The methods block. Thread-safe.
 */
public final class RowlockCompanion implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(RowlockCompanion.class.getName());

    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    /** A blocked partition tries its record again after 10 s at most. */
    private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(10);

    private final RowlockClient client;
    private final Producer producer;
    private final Map<TopicPartition, Long> starts;
    private final Duration timeout;

    /** Creates a companion for any broker, such as a secured one. Closing the companion closes the client. */
    public RowlockCompanion(RowlockClient client) {
        this(client, client.producer(ProducerConfig.defaults()), new ConcurrentHashMap<>(), DEFAULT_TIMEOUT);
    }

    private RowlockCompanion(
            RowlockClient client, Producer producer, Map<TopicPartition, Long> starts, Duration timeout) {
        this.client = client;
        this.producer = producer;
        this.starts = starts;
        this.timeout = timeout;
    }

    /** Returns a view of this companion whose waits have another timeout than 10 seconds. */
    public RowlockCompanion within(Duration limit) {
        return new RowlockCompanion(client, producer, starts, limit);
    }

    /** Sends a record without a key, and returns when the broker has acknowledged it. */
    public SentRecord send(String topic, Object value) {
        return send(topic, null, value);
    }

    /** Sends a record, and returns when the broker has acknowledged it. A null value is a tombstone. */
    public SentRecord send(String topic, @Nullable Object key, @Nullable Object value) {
        return send(new ProducerRecord<>(topic, key, value));
    }

    /** Sends a record with a partition, a timestamp or headers, and returns when the broker has acknowledged it. */
    public SentRecord send(ProducerRecord<?, ?> record) {
        String topic = record.topic();
        return get(producer.send(new OutgoingRecord(
                topic,
                record.partition(),
                record.timestamp(),
                write(topic, record.key(), true),
                write(topic, record.value(), false),
                record.headers())));
    }

    /**
     * Ends what earlier tests have left in the application. Channels drop the records that exist now, and a stopped or blocked channel
     * continues. Scheduled records and those in inboxes are deleted. Later waits see only later records and failures. Call it before you
     * empty your own tables, because it waits for the methods that still run.
     */
    public void reset() {
        TestChannels channels = applicationBean(TestChannels.class);
        TestDatabases databases = applicationBean(TestDatabases.class);
        channels.beginReset();
        try {
            if (!poll(timeout, () -> channels.busyChannels().isEmpty())) {
                // An application may hold its messages, or never acknowledge them.
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The reset continues, although the channels {0} have unacknowledged messages",
                        channels.busyChannels());
            }
            awaitNone(timeout, "the outbox to be relayed", databases::discardWaitingRecords);
            awaitCopied(databases);
            databases.discardWaitingRecords();
            awaitNone(timeout.plus(RETRY_DELAY_MAX), "the blocked partitions to continue", databases::blockages);
        } finally {
            try {
                starts.clear();
                get(client.admin().topics()).stream()
                        .filter(topic -> !topic.startsWith("__"))
                        .forEach(this::skipExisting);
            } finally {
                channels.endReset(starts);
            }
        }
    }

    /**
     * Treats the records that are scheduled now as if this time had passed. Those that become due reach their topics in their order.
     *
     * @return the number of records that have become due
     */
    public int advanceScheduled(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time must not be negative, but is " + time);
        }
        TestDatabases databases = applicationBean(TestDatabases.class);
        awaitCopied(databases);
        return databases.advanceScheduled(time);
    }

    private void awaitCopied(TestDatabases databases) {
        awaitNone(
                timeout, "the broker to copy topics to the database", () -> databases.uncopiedTopics(this::endOffsets));
    }

    /** Waits until a record has failed in an incoming channel since the last {@link #reset}, and returns the first such exception. */
    public Throwable awaitFailure(String channel) {
        TestChannels channels = applicationBean(TestChannels.class);
        Supplier<Optional<Throwable>> first = () -> channels.failures().entrySet().stream()
                .filter(failure -> failure.getKey().channel().equals(channel))
                .map(Map.Entry::getValue)
                .findFirst();
        if (!poll(timeout, () -> first.get().isPresent())) {
            throw timedOut("a failure in channel " + channel, "None of its records has failed");
        }
        return first.get().orElseThrow();
    }

    /** Hides a topic's current records from later waits for records. Use it to ignore the records of earlier tests. */
    public void skipExisting(String topic) {
        starts.putAll(endOffsets(topic));
    }

    /** Waits for at least {@code count} records, and returns the first {@code count} with their keys as text. */
    public <V> List<ConsumerRecord<String, V>> awaitRecords(String topic, int count, Class<V> valueType) {
        return awaitRecords(topic, count, String.class, valueType);
    }

    /** Waits for at least {@code count} records, and returns the first {@code count}. They are in order within each partition. */
    public <K, V> List<ConsumerRecord<K, V>> awaitRecords(
            String topic, int count, Class<K> keyType, Class<V> valueType) {
        if (count < 1) {
            throw new IllegalArgumentException("count must be at least 1, not " + count);
        }
        try (TopicReader reader = new TopicReader(client, topic, starts, timeout)) {
            if (!await(reader, topic, () -> reader.records().size() >= count)) {
                throw timedOut(count + " record(s) in topic " + topic, reader.describe());
            }
            return reader.records().stream()
                    .limit(count)
                    .map(record -> read(record, keyType, valueType))
                    .toList();
        }
    }

    /** Waits for a record that meets a condition, and returns the first one. */
    public <V> ConsumerRecord<String, V> awaitRecord(
            String topic, Class<V> valueType, Predicate<ConsumerRecord<String, V>> condition) {
        try (TopicReader reader = new TopicReader(client, topic, starts, timeout)) {
            Supplier<Optional<ConsumerRecord<String, V>>> match = () -> reader.records().stream()
                    .map(record -> read(record, String.class, valueType))
                    .filter(condition)
                    .findFirst();
            if (!await(reader, topic, () -> match.get().isPresent())) {
                throw timedOut("a matching record in topic " + topic, reader.describe());
            }
            return match.get().orElseThrow();
        }
    }

    /**
     * Waits until a group has committed all records that the topic has now, or has taken them from its inbox.
     *
     * @param group the channel's {@code group.id}, which is {@code quarkus.application.name} by default
     */
    public void awaitCaughtUp(String group, String topic) {
        TestDatabases databases = Waits.bean(TestDatabases.class).orElse(null);
        if (databases != null && databases.inboxSize(group, topic) >= 0) {
            awaitCopied(databases);
            if (!poll(timeout, () -> databases.inboxSize(group, topic) == 0)) {
                throw timedOut(
                        "group " + group + " to catch up with topic " + topic,
                        "Its inbox has " + databases.inboxSize(group, topic) + " record(s)");
            }
            return;
        }
        Map<TopicPartition, Long> ends = endOffsets(topic);
        try (TopicReader reader = new TopicReader(client, topic, Map.of(), timeout)) {
            if (ends.isEmpty()) {
                throw new AssertionError(
                        "Group " + group + " cannot catch up with topic " + topic + ". " + reader.describe());
            }
            // The end offsets alone are not enough, because a group never commits past a final transaction marker.
            Supplier<List<IncomingRecord>> pending =
                    () -> uncommitted(reader, ends, get(client.admin().committedOffsets(group)));
            if (!await(
                    reader,
                    topic,
                    () -> reader.hasReached(ends) && pending.get().isEmpty())) {
                List<IncomingRecord> left = pending.get();
                throw timedOut(
                        "group " + group + " to catch up with topic " + topic,
                        (left.isEmpty()
                                        ? "A transaction may still be open"
                                        : "It has not committed " + left.size() + " of "
                                                + reader.records().size() + " record(s)")
                                + TopicReader.describe(left));
            }
        }
    }

    /**
     * Waits until a queue has finished all records of a topic: they are accepted, rejected, or have reached the delivery limit.
     *
     * @param group the channel's {@code group.id}, which is {@code <quarkus.application.name>-<channel>} by default
     */
    public void awaitDrained(String group, String topic) {
        Map<TopicPartition, Long> ends = endOffsets(topic);
        if (ends.isEmpty()) {
            throw new AssertionError(
                    "Share group " + group + " cannot drain topic " + topic + ", which does not exist");
        }
        if (!poll(timeout, () -> unfinished(group, ends).isEmpty())) {
            throw timedOut(
                    "share group " + group + " to drain topic " + topic,
                    "Unfinished records: " + unfinished(group, ends));
        }
    }

    /** All records of a partition that the group has not started count as unfinished. */
    private Map<TopicPartition, Long> unfinished(String group, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> counts = new HashMap<>(ends);
        get(client.admin().shareOffsets(group)).forEach((partition, offset) -> counts.replace(partition, offset.lag()));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static List<IncomingRecord> uncommitted(
            TopicReader reader, Map<TopicPartition, Long> ends, Map<TopicPartition, OffsetAndMetadata> committed) {
        return reader.records().stream()
                .filter(record -> record.offset() < ends.getOrDefault(record.topicPartition(), 0L))
                .filter(record -> record.offset()
                        >= committed
                                .getOrDefault(record.topicPartition(), OffsetAndMetadata.of(0))
                                .offset())
                .toList();
    }

    private Map<TopicPartition, Long> endOffsets(String topic) {
        List<TopicPartition> partitions = TopicReader.partitions(client, topic, timeout);
        return partitions.isEmpty() ? Map.of() : get(client.admin().latestOffsets(partitions));
    }

    private <T> T get(Uni<T> response) {
        return TopicReader.get(response, timeout);
    }

    /** After the timeout, reads what the topic has by then, so that neither the result nor its message depends on the reader's speed. */
    private boolean await(TopicReader reader, String topic, BooleanSupplier condition) {
        if (poll(timeout, condition)) {
            return true;
        }
        Map<TopicPartition, Long> ends = endOffsets(topic);
        poll(DEFAULT_TIMEOUT, () -> reader.hasReached(ends));
        return condition.getAsBoolean();
    }

    /** Waits until a list is empty. */
    private void awaitNone(Duration limit, String expected, Supplier<List<?>> remaining) {
        if (!poll(limit, () -> remaining.get().isEmpty())) {
            throw Waits.timedOut(limit, expected, "These remain: " + remaining.get());
        }
    }

    private AssertionError timedOut(String expected, String actual) {
        return Waits.timedOut(timeout, expected, actual);
    }

    private static <T> T applicationBean(Class<T> type) {
        return Waits.bean(type)
                .orElseThrow(() -> new IllegalStateException(
                        "This method needs a @QuarkusTest, whose application runs in the JVM of the test"));
    }

    private static byte @Nullable [] write(String topic, @Nullable Object value, boolean isKey) {
        if (value == null) {
            return null;
        }
        if (WireFormat.isBasic(value.getClass())) {
            return DefaultSerde.write(value);
        }
        ObjectMapperSerializer<Object> json = new ObjectMapperSerializer<>();
        json.configure(Map.of(), isKey);
        return json.serialize(topic, value);
    }

    private static <K, V> ConsumerRecord<K, V> read(IncomingRecord record, Class<K> keyType, Class<V> valueType) {
        try {
            return new ConsumerRecord<>(
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    record.timestampMillis(),
                    read(record.topic(), record.key(), keyType),
                    read(record.topic(), record.value(), valueType),
                    record.headers());
        } catch (RuntimeException e) {
            throw new AssertionError(
                    "Cannot read a record of topic " + record.topic() + " as " + keyType.getSimpleName() + " and "
                            + valueType.getSimpleName() + TopicReader.describe(List.of(record)),
                    e);
        }
    }

    private static <T> @Nullable T read(String topic, byte @Nullable [] bytes, Class<T> type) {
        if (bytes == null) {
            return null;
        }
        return WireFormat.isBasic(type)
                ? type.cast(DefaultSerde.read(bytes, type))
                : new ObjectMapperDeserializer<>(type).deserialize(topic, bytes);
    }

    /** Closes the client. Quarkus does this for an injected companion. */
    @Override
    public void close() {
        producer.close(timeout).eventually(client::close).await().indefinitely();
    }
}
