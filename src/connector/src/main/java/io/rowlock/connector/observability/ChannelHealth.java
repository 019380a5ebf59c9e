package io.rowlock.connector.observability;

import io.rowlock.client.RowlockClient;
import io.rowlock.connector.RowlockCommonConfiguration;
import io.smallrye.reactive.messaging.health.HealthReport.HealthReportBuilder;
import org.jspecify.annotations.Nullable;

/**
 * What a channel says of itself to those who watch the application. It is ready while a broker is connected; it is alive unless it has
 * ended by a failure, which a restart may mend: waiting for the application or for a broker is no such thing. Thread-safe.
 */
public final class ChannelHealth {

    private final String channel;
    private final String brokers;
    private final RowlockClient client;
    private final boolean isEnabled;
    private final boolean isReadinessEnabled;
    private volatile @Nullable String failure;
    private volatile @Nullable String warning;

    public ChannelHealth(RowlockCommonConfiguration config, RowlockClient client) {
        this.channel = config.getChannel();
        this.brokers = config.getBootstrapServers();
        this.client = client;
        this.isEnabled = config.getHealthEnabled();
        this.isReadinessEnabled = isEnabled && config.getHealthReadinessEnabled();
    }

    /** The channel has ended. */
    public void markFailed(Throwable why) {
        failure = String.valueOf(why);
    }

    /** @param text what people should know although nothing is broken; null for nothing */
    public void warning(@Nullable String text) {
        warning = text;
    }

    public void reportStartup(HealthReportBuilder report) {
        if (isEnabled) {
            reportConnection(report);
        }
    }

    public void reportReadiness(HealthReportBuilder report) {
        if (isReadinessEnabled) {
            reportConnection(report);
        }
    }

    private void reportConnection(HealthReportBuilder report) {
        boolean isConnected = client.isConnected();
        report.add(channel, isConnected, isConnected ? warning : "no broker is connected, of " + brokers);
    }

    public void reportLiveness(HealthReportBuilder report) {
        if (isEnabled) {
            report.add(channel, failure == null, failure == null ? warning : failure);
        }
    }
}
