package io.rowlock.http.api.resources;

import io.rowlock.admin.Node;
import io.rowlock.admin.Topics;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.json.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the conditions in a cluster that an operator should act on. */
final class ClusterAlerts {

    /** The metrics that the conditions need. */
    static final List<Metric> METRICS = List.of(
            BrokerMetrics.LEASE_HELD,
            BrokerMetrics.DISK_FULL,
            BrokerMetrics.SUPER_USERS_ONLY,
            BrokerMetrics.UNDER_MIN_ISR,
            BrokerMetrics.TRANSACTION_AGE,
            BrokerMetrics.OUTBOX_FAILING,
            BrokerMetrics.OUTBOX_AGE,
            BrokerMetrics.OUTBOX_PARKED,
            BrokerMetrics.LINK_PROBLEMS,
            BrokerMetrics.LINK_LAG_SECONDS);

    // The Prometheus rules in docker/prometheus/alerts.yaml have the same thresholds.
    static final long LONG_TRANSACTION_SECONDS = 300;
    static final long OUTBOX_DELAY_SECONDS = 60;
    static final long LINK_LAG_SECONDS = 60;

    @Schema(name = "Attention")
    record Alert(
            @Schema(oneOf = {"critical", "warning"}) String severity,

            @Schema(
                    oneOf = {
                        "node-down",
                        "node-unreachable",
                        "lease-lost",
                        "disk-full",
                        "super-users-only",
                        "offline-partitions",
                        "under-min-isr",
                        "under-replicated-partitions",
                        "long-transaction",
                        "outbox-failing",
                        "outbox-delayed",
                        "outbox-parked",
                        "link-problems",
                        "link-delayed",
                        "backup-problem"
                    })
            String kind,

            String message,
            @Nullable Integer node) {}

    private final List<Alert> critical = new ArrayList<>();
    private final List<Alert> warnings = new ArrayList<>();

    private ClusterAlerts() {}

    /** Critical items come first. */
    static List<Alert> of(NodeReadings readings, Topics.Summary partitions, @Nullable BackupStatus backup) {
        ClusterAlerts items = new ClusterAlerts();
        for (Node node : readings.cluster().nodes().values()) {
            if (!node.up()) {
                items.warn("node-down", node.id(), "Node " + node.id() + " is down.");
            }
        }
        readings.unreachable().forEach(id -> items.warn("node-unreachable", id, "Node " + id + " does not respond."));
        if (partitions.leaderless() > 0) {
            items.alert("offline-partitions", null, have(partitions.leaderless(), "partition") + " no leader.");
        }
        if (partitions.underReplicated() > 0) {
            items.warn(
                    "under-replicated-partitions",
                    null,
                    have(partitions.underReplicated(), "partition") + " a replica outside the ISR.");
        }
        readings.byNode().forEach(items::checkNode);
        readings.byNode().forEach(items::checkOutboxes);
        readings.byNode().values().forEach(items::checkLinks);
        if (backup != null && backup.problem() != null) {
            items.warn("backup-problem", null, "The backup is behind: " + backup.problem());
        }
        return Stream.concat(items.critical.stream(), items.warnings.stream()).toList();
    }

    private void checkNode(int id, NodeStats.Reading reading) {
        String node = "Node " + id;
        if (reading.byLabel(BrokerMetrics.LEASE_HELD).containsValue(0.0)) {
            alert("lease-lost", id, node + " cannot renew its lease: check PostgreSQL.");
        }
        if (reading.value(BrokerMetrics.DISK_FULL) > 0) {
            alert("disk-full", id, node + " rejects records, because its disk is full.");
        }
        if (reading.value(BrokerMetrics.SUPER_USERS_ONLY) > 0) {
            alert("super-users-only", id, node + " serves only super users: confirm the restored users and ACLs.");
        }
        long underMinIsr = (long) reading.value(BrokerMetrics.UNDER_MIN_ISR);
        if (underMinIsr > 0) {
            alert(
                    "under-min-isr",
                    id,
                    "On node " + id + ", " + have(underMinIsr, "partition")
                            + " too few in-sync replicas for acks=all.");
        }
        long age = (long) reading.value(BrokerMetrics.TRANSACTION_AGE);
        if (age >= LONG_TRANSACTION_SECONDS) {
            warn("long-transaction", id, "A transaction has blocked read_committed consumers for " + age + " s.");
        }
    }

    private void checkOutboxes(int id, NodeStats.Reading reading) {
        reading.byLabel(BrokerMetrics.OUTBOX_FAILING).forEach((name, failing) -> {
            if (failing > 0) {
                warn("outbox-failing", id, "Node " + id + " cannot relay the outbox " + name + ": see its log.");
            }
        });
        reading.byLabel(BrokerMetrics.OUTBOX_AGE).forEach((name, age) -> {
            if (age >= OUTBOX_DELAY_SECONDS) {
                warn("outbox-delayed", id, "A row of the outbox " + name + " has waited " + age.longValue() + " s.");
            }
        });
        reading.byLabel(BrokerMetrics.OUTBOX_PARKED).forEach((name, rows) -> {
            if (rows > 0) {
                warn(
                        "outbox-parked",
                        id,
                        have(rows.longValue(), "row") + " been parked in the outbox \"" + name + "\".");
            }
        });
    }

    private void checkLinks(NodeStats.Reading reading) {
        reading.byLabel(BrokerMetrics.LINK_PROBLEMS).forEach((name, count) -> {
            if (count > 0) {
                String problems = count.longValue() + (count > 1 ? " problems." : " problem.");
                warn("link-problems", null, "The link " + name + " has " + problems);
            }
        });
        reading.byLabel(BrokerMetrics.LINK_LAG_SECONDS).forEach((name, lag) -> {
            if (lag >= LINK_LAG_SECONDS) {
                warn("link-delayed", null, "The link " + name + " is " + lag.longValue() + " s behind its source.");
            }
        });
    }

    private static String have(long count, String noun) {
        return count + " " + noun + (count == 1 ? " has" : "s have");
    }

    private void alert(String kind, @Nullable Integer node, String message) {
        critical.add(new Alert("critical", kind, message, node));
    }

    private void warn(String kind, @Nullable Integer node, String message) {
        warnings.add(new Alert("warning", kind, message, node));
    }
}
