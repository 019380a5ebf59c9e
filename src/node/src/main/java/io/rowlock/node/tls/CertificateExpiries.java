package io.rowlock.node.tls;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/** Reports the certificates that expire first, as metrics and as problems. Thread-safe and non-blocking. */
public record CertificateExpiries(Supplier<List<Use>> uses, Clock clock) {

    /** The Prometheus rule in docker/prometheus/alerts.yaml has the same threshold. */
    private static final Duration WARNING = Duration.ofDays(7);

    /**
     * One TLS configuration.
     *
     * @param label in metrics: a listener's name, or a capitalized word, which no listener can have as its name
     * @param description in messages, such as "listener client"
     */
    public record Use(String label, String description, CertificateDependencies certificates) {}

    public void read(MetricSink sink) {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        Map<String, X509Certificate> byLabel = new TreeMap<>();
        for (Use use : uses.get()) {
            use.certificates()
                    .earliest(now)
                    .ifPresent(first ->
                            byLabel.merge(use.label(), first, BinaryOperator.minBy(CertificateDependencies.BY_EXPIRY)));
        }
        byLabel.forEach((label, first) -> {
            sink.value(
                    BrokerMetrics.CERTIFICATE_EXPIRY,
                    CertificateDependencies.expiry(first).getEpochSecond(),
                    label);
            sink.value(
                    BrokerMetrics.EXPIRING_CERTIFICATE,
                    1,
                    label,
                    first.getSubjectX500Principal().getName());
        });
    }

    public void report(int nodeId, AlertSink alerts) {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        for (Use use : uses.get()) {
            use.certificates().earliest(now).ifPresent(first -> {
                Instant expiry = CertificateDependencies.expiry(first);
                String what = "On node " + nodeId + ", the certificate "
                        + first.getSubjectX500Principal().getName() + " of " + use.description();
                if (expiry.isBefore(now)) {
                    alerts.report(
                            AlertKind.CERTIFICATE_EXPIRED,
                            "",
                            what + " expired at " + expiry + ", so new connections fail.");
                } else if (expiry.isBefore(now.plus(WARNING))) {
                    boolean needed = use.certificates().needed().contains(first);
                    alerts.report(
                            AlertKind.CERTIFICATE_EXPIRING,
                            "",
                            what + " expires at " + expiry + "."
                                    + (needed ? "" : " It is in the trust store: remove it if nothing uses it."));
                }
            });
        }
    }
}
