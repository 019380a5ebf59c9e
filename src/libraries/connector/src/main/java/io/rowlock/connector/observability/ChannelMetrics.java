package io.rowlock.connector.observability;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.LongUpDownCounter;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleGauge;
import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.support.ChannelSupervisor;
import io.rowlock.ports.Clock;
import io.rowlock.positions.RelayWatch;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The OpenTelemetry metrics of one channel. They use the {@code messaging.*} conventions where those exist, and
 * otherwise start with {@code rowlock.}. Thread-safe.
 */
public final class ChannelMetrics {

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    static final String BLOCKED = "rowlock.channel.blocked";
    static final String BLOCKED_HELP = "Time for which a channel has been retrying one record";

    private final String channel;
    private final Clock clock;
    private final ChannelSupervisor supervisor;
    private final DoubleHistogram sending;
    private final DoubleHistogram processing;
    private final LongUpDownCounter inProcess;
    private final ObservableDoubleGauge oldest;
    private final ObservableDoubleGauge blocked;
    private final ObservableDoubleGauge unserved;
    private final Attributes channelAttributes;
    private volatile @Nullable Long oldestStartNanos;
    private volatile List<Blockage> blockages = List.of();
    private volatile @Nullable DoubleSupplier unservedSeconds;

    public ChannelMetrics(OpenTelemetry telemetry, String channel, Clock clock) {
        this(telemetry, channel, clock, ChannelSupervisor.NONE);
    }

    /** @param supervisor learns of each record in process too */
    public ChannelMetrics(OpenTelemetry telemetry, String channel, Clock clock, ChannelSupervisor supervisor) {
        this.supervisor = supervisor;
        this.channel = channel;
        this.clock = clock;
        this.channelAttributes = Attributes.builder().put("channel", channel).build();
        Meter meter = telemetry.getMeter("io.rowlock.connector");
        sending = meter.histogramBuilder("messaging.client.operation.duration")
                .setUnit("s")
                .setDescription("Time from sending a record until the broker acknowledges it or the send fails")
                .build();
        processing = meter.histogramBuilder("messaging.process.duration")
                .setUnit("s")
                .setDescription("Time from delivering a record to the application until its ack or nack")
                .build();
        inProcess = meter.upDownCounterBuilder("rowlock.channel.in_process")
                .setUnit("{message}")
                .setDescription("Messages delivered to the application and not yet acknowledged")
                .build();
        oldest = meter.gaugeBuilder("rowlock.channel.oldest")
                .setUnit("s")
                .setDescription("Time for which the oldest unacknowledged message has been in process")
                .buildWithCallback(gauge -> {
                    Long start = oldestStartNanos;
                    gauge.record(start == null ? 0 : seconds(start), channelAttributes);
                });
        unserved = meter.gaugeBuilder(RelayWatch.METRIC)
                .setUnit("s")
                .setDescription(RelayWatch.METRIC_HELP)
                .buildWithCallback(gauge -> {
                    DoubleSupplier seconds = unservedSeconds;
                    if (seconds != null) {
                        gauge.record(seconds.getAsDouble(), channelAttributes);
                    }
                });
        blocked = meter.gaugeBuilder(BLOCKED)
                .setUnit("s")
                .setDescription(BLOCKED_HELP)
                .buildWithCallback(gauge -> blockages.forEach(each -> {
                    AttributesBuilder attributes = channelAttributes.toBuilder();
                    each.labels().forEach(attributes::put);
                    gauge.record(each.seconds(), attributes.build());
                }));
    }

    public long now() {
        return clock.monotonicNanos();
    }

    private double seconds(long sinceNanos) {
        return (now() - sinceNanos) / NANOS_PER_SECOND;
    }

    private Attributes attributes(String operation, String topic, @Nullable Throwable failure) {
        AttributesBuilder attributes = Attributes.builder()
                .put("channel", channel)
                .put("messaging.system", "kafka")
                .put("messaging.operation.name", operation)
                .put("messaging.destination.name", topic);
        if (failure != null) {
            attributes.put("error.type", failure.getClass().getName());
        }
        return attributes.build();
    }

    /** @param failure null if the record was written */
    public void recordSend(String topic, long sinceNanos, @Nullable Throwable failure) {
        sending.record(seconds(sinceNanos), attributes("send", topic, failure));
    }

    /** Counts a record that is delivered to the application. */
    public void processingStarted() {
        inProcess.add(1, channelAttributes);
        supervisor.started(channel);
    }

    /** @param failure null for a record that was acknowledged */
    public void processingEnded(IncomingRecord record, long sinceNanos, @Nullable Throwable failure) {
        inProcess.add(-1, channelAttributes);
        processing.record(seconds(sinceNanos), attributes("process", record.topic(), failure));
        supervisor.ended(channel, record, failure);
    }

    /** @param startNanos when the oldest record in process was delivered, or null if there is none */
    public void oldest(@Nullable Long startNanos) {
        oldestStartNanos = startNanos;
    }

    public void blocked(List<Blockage> current) {
        blockages = current;
    }

    public void unserved(DoubleSupplier seconds) {
        unservedSeconds = seconds;
    }

    /** Removes the gauges, because a server's OpenTelemetry may outlive the application. */
    public void close() {
        oldest.close();
        blocked.close();
        unserved.close();
    }
}
