package io.rowlock.connector.observability;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.rowlock.client.Admin;
import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.support.Timers;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.positions.RelayWatch;
import io.smallrye.mutiny.Multi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of one channel in Micrometer's global registry, which Quarkus exports. Loaded only with Micrometer.
 * Thread-safe.
 *
 * <p>Rates, maximums and averages cover 30 s. Sizes count uncompressed keys and values. The lag is sampled every 2 s.
 * It includes the records of open transactions, and excludes those that the channel has already polled.
 *
 * <p>The tag for the client id is {@code kafka-consumer-<channel>} or {@code kafka-producer-<channel>}, unless the
 * channel sets {@code client.id}. If channels share an id, all but the first append their name.
 */
final class MicrometerMeters implements ClientMeters {

    private static final System.Logger LOG = System.getLogger(MicrometerMeters.class.getName());
    private static final long SAMPLE_SECONDS = 2;

    /** The roles and client ids in use. Micrometer would ignore a second meter with the same tags. */
    private static final Map<List<String>, MicrometerMeters> OWNERS = new ConcurrentHashMap<>();

    /** @param topic empty for the sum of all topics */
    private record Name(String name, String topic) {}

    private record Total(LongAdder count, SampleWindow window) {}

    private record Lag(SampleWindow window, List<Meter> meters) {}

    private final String role;
    private final String clientId;
    private final String channel;
    private final Clock clock = new SystemClock();
    private final Map<Name, Total> totals = new ConcurrentHashMap<>();
    private final AtomicBoolean isQuerying = new AtomicBoolean();

    // Guarded by this.
    private final Map<TopicPartition, Lag> lags = new HashMap<>();
    private final List<Meter> meters = new ArrayList<>();
    private final MultiGauge blocked;
    private Tags tags = Tags.empty();
    private boolean isClosed;

    /** Null before the start and after closing. */
    private @Nullable ScheduledFuture<?> sampling;

    private MicrometerMeters(String role, String clientId, String channel) {
        this.role = role;
        this.clientId = clientId;
        this.channel = channel;
        this.blocked = MultiGauge.builder(ChannelMetrics.BLOCKED)
                .baseUnit("seconds")
                .description(ChannelMetrics.BLOCKED_HELP)
                .tag("channel", channel)
                .register(Metrics.globalRegistry);
    }

    static ClientMeters create(String role, String clientId, String channel) {
        return new MicrometerMeters(role, clientId, channel);
    }

    @Override
    public synchronized void startProducer() {
        start(this::sampleTotals);
        add("record.send", "", 0);
        add("record.error", "", 0);
    }

    @Override
    public synchronized void startConsumers(Supplier<List<Consumer>> consumers, Admin admin) {
        start(() -> {
            sampleTotals();
            queryLag(consumers.get(), admin);
        });
        meters.add(gauge(
                "coordinator.assigned.partitions",
                tags,
                () -> consumers.get().stream()
                        .mapToInt(each -> each.assignment().size())
                        .sum()));
    }

    private void start(Runnable sample) {
        boolean isFirst = OWNERS.putIfAbsent(List.of(role, clientId), this) == null;
        // Prometheus needs the same tag names as on the meters of Kafka's clients, which may run beside this one.
        tags = Tags.of("client.id", isFirst ? clientId : clientId + "-" + channel, "kafka.version", "rowlock");
        sampling = Timers.SCHEDULER.scheduleWithFixedDelay(sample, SAMPLE_SECONDS, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void consumed(List<IncomingRecord> records) {
        for (IncomingRecord record : records) {
            add("fetch.manager.records.consumed", record.topic(), 1);
            add("fetch.manager.bytes.consumed", record.topic(), size(record.key()) + size(record.value()));
        }
    }

    @Override
    public void sent(OutgoingRecord record, boolean isWritten) {
        add(isWritten ? "record.send" : "record.error", "", 1);
        add("topic.record.send", record.topic(), isWritten ? 1 : 0);
        add("topic.record.error", record.topic(), isWritten ? 0 : 1);
        add("topic.byte", record.topic(), isWritten ? size(record.key()) + size(record.value()) : 0);
    }

    private static long size(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private void add(String name, String topic, long amount) {
        Name key = new Name(name, topic);
        Total total = totals.get(key);
        (total == null ? register(key) : total).count().add(amount);
    }

    private synchronized Total register(Name key) {
        Total total = new Total(new LongAdder(), new SampleWindow(clock.monotonicNanos(), 0));
        Total existing = totals.putIfAbsent(key, total);
        if (existing == null && sampling != null) {
            Tags all = key.topic().isEmpty() ? tags : tags.and("topic", key.topic());
            try {
                meters.add(
                        FunctionCounter.builder(fullName(key.name() + ".total"), total.count(), LongAdder::doubleValue)
                                .tags(all)
                                .register(Metrics.globalRegistry));
                meters.add(gauge(key.name() + ".rate", all, total.window()::rate));
            } catch (IllegalArgumentException rejected) {
                // A conflict with another meter must not fail a record.
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Channel " + channel + " cannot register " + fullName(key.name()),
                        rejected);
            }
        }
        return existing == null ? total : existing;
    }

    private Meter gauge(String name, Tags all, Supplier<Number> value) {
        return Gauge.builder(fullName(name), value).tags(all).register(Metrics.globalRegistry);
    }

    private String fullName(String name) {
        return "kafka." + role + "." + name;
    }

    private void sampleTotals() {
        totals.values()
                .forEach(total ->
                        total.window().add(clock.monotonicNanos(), total.count().sum()));
    }

    /** Requests the end offsets, because a channel that is stuck does not fetch, and its lag must still grow. */
    private void queryLag(List<Consumer> consumers, Admin admin) {
        if (Metrics.globalRegistry.getRegistries().isEmpty() || !isQuerying.compareAndSet(false, true)) {
            return;
        }
        Multi.createFrom()
                .iterable(consumers)
                .onItem()
                .transformToUniAndConcatenate(Consumer::positions)
                .collect()
                .<Map<TopicPartition, Long>>in(HashMap::new, Map::putAll)
                .call(positions -> admin.latestOffsets(positions.keySet()).invoke(ends -> updateLag(positions, ends)))
                .eventually(() -> isQuerying.set(false))
                .subscribe()
                .with(done -> {}, failure -> {
                    LOG.log(System.Logger.Level.DEBUG, "Channel " + channel + " cannot determine its lag", failure);
                    updateLag(Map.of(), Map.of());
                });
    }

    private synchronized void updateLag(Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        if (sampling == null) {
            return;
        }
        lags.forEach((partition, lag) -> {
            if (!ends.containsKey(partition)) {
                lag.meters().forEach(Metrics.globalRegistry::remove);
            }
        });
        lags.keySet().retainAll(ends.keySet());
        ends.forEach((partition, end) -> {
            long records = Math.max(0, end - positions.getOrDefault(partition, end));
            Lag lag = lags.get(partition);
            if (lag == null) {
                lags.put(partition, registerLag(partition, new SampleWindow(clock.monotonicNanos(), records)));
            } else {
                lag.window().add(clock.monotonicNanos(), records);
            }
        });
    }

    private Lag registerLag(TopicPartition partition, SampleWindow window) {
        Tags all = tags.and("topic", partition.topic(), "partition", Integer.toString(partition.partition()));
        return new Lag(
                window,
                List.of(
                        gauge("fetch.manager.records.lag.max", all, window::max),
                        gauge("fetch.manager.records.lag.avg", all, window::average),
                        gauge("fetch.manager.records.lag", all, window::last)));
    }

    @Override
    public synchronized void blocked(List<Blockage> current) {
        if (!isClosed) {
            blocked.register(current.stream()
                    .<MultiGauge.Row<?>>map(each -> MultiGauge.Row.of(
                            Tags.of(each.labels().entrySet().stream()
                                    .map(label -> Tag.of(label.getKey(), label.getValue()))
                                    .toList()),
                            each::seconds))
                    .toList());
        }
    }

    @Override
    public synchronized void unserved(DoubleSupplier seconds) {
        meters.add(Gauge.builder(RelayWatch.METRIC, seconds::getAsDouble)
                .baseUnit("seconds")
                .description(RelayWatch.METRIC_HELP)
                .tag("channel", channel)
                .register(Metrics.globalRegistry));
    }

    @Override
    public synchronized void close() {
        blocked(List.of());
        isClosed = true;
        updateLag(Map.of(), Map.of());
        if (sampling != null) {
            sampling.cancel(false);
            sampling = null;
            OWNERS.remove(List.of(role, clientId), this);
        }
        meters.forEach(Metrics.globalRegistry::remove);
        meters.clear();
    }
}
