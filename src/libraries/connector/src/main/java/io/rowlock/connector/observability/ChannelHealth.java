package io.rowlock.connector.observability;

import io.rowlock.client.RowlockClient;
import io.rowlock.connector.attribute.ConnectorAttributesCommonConfiguration;
import io.smallrye.reactive.messaging.health.HealthReport.HealthReportBuilder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The health checks of one channel. A channel is ready while a broker is connected. It is live unless it has failed,
 * which a restart may fix. A slow application or an unreachable broker does not affect liveness. Thread-safe.
 */
public final class ChannelHealth {

    private final String channel;
    private final String brokers;
    private final BooleanSupplier connection;
    private final boolean isEnabled;
    private final boolean isReadinessEnabled;
    private volatile @Nullable String failure;
    private volatile Supplier<@Nullable String> warning = () -> null;
    private volatile @Nullable String stall;

    public ChannelHealth(ConnectorAttributesCommonConfiguration config, RowlockClient client) {
        this(config, client::isConnected);
    }

    /** For an outbox channel, which needs no broker. */
    public ChannelHealth(ConnectorAttributesCommonConfiguration config) {
        this(config, () -> true);
    }

    private ChannelHealth(ConnectorAttributesCommonConfiguration config, BooleanSupplier connection) {
        this.channel = config.getChannel();
        this.brokers = config.getBootstrapServers();
        this.connection = connection;
        this.isEnabled = config.getHealthEnabled();
        this.isReadinessEnabled = isEnabled && config.getHealthReadinessEnabled();
    }

    /** Records that the channel has stopped with a failure. */
    public void markFailed(Throwable why) {
        failure = String.valueOf(why);
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /** @param text a note for health reports that does not fail them, or null for none */
    public void warning(@Nullable String text) {
        warning = () -> text;
    }

    /** Like {@link #warning}, for a note that is read for each report. */
    public void warnings(Supplier<@Nullable String> text) {
        warning = text;
    }

    /** @param reason why the channel is not ready although a broker may be connected, or null */
    public void stall(@Nullable String reason) {
        stall = reason;
    }

    public void reportStartup(HealthReportBuilder report) {
        if (isEnabled) {
            reportConnection(report);
        }
    }

    public void reportReadiness(HealthReportBuilder report) {
        String reason = stall;
        if (isReadinessEnabled && reason != null) {
            report.add(channel, false, reason);
        } else if (isReadinessEnabled) {
            reportConnection(report);
        }
    }

    private void reportConnection(HealthReportBuilder report) {
        boolean isConnected = connection.getAsBoolean();
        report.add(
                channel,
                isConnected,
                isConnected ? warning.get() : "not connected to any broker; bootstrap.servers=" + brokers);
    }

    public void reportLiveness(HealthReportBuilder report) {
        if (isEnabled) {
            report.add(channel, failure == null, failure == null ? warning.get() : failure);
        }
    }
}
