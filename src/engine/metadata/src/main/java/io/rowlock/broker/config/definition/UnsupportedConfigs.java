package io.rowlock.broker.config.definition;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Kafka's settings that Rowlock does not use, each with the reason or its replacement. */
public final class UnsupportedConfigs {

    private static final String OWN_TIERS = "tiered storage is built in, and needs only rowlock.object-storage.url";
    private static final String FIXED_QUOTA_WINDOWS = "set quotas with rowlock quota; their windows are fixed";
    private static final String NO_CONTROLLER =
            "there is no controller quorum and no ZooKeeper; metadata is stored in PostgreSQL";
    private static final String OWN_METRICS = "metrics are served on /q/metrics";
    private static final String NO_CLASSES = "Kafka's plugin classes are not loaded";
    private static final String OWN_THREADS = "the node sizes its thread pools by the number of CPUs";
    private static final String OFFSETS_IN_SQL = "committed offsets are stored in PostgreSQL";
    private static final String LISTENERS =
            "write rowlock.listeners.<name>.host, .port, .advertised-host, .advertised-port";

    private static final Map<String, String> TOPIC = Map.ofEntries(
            Map.entry("message.downconversion.enable", "batches are never converted to older formats"),
            Map.entry("message.format.version", "only record batch format version 2 is supported"));

    /** A name that ends with a dot is a prefix. The first match wins. */
    private static final Map<String, String> BROKER = brokerNames();

    private UnsupportedConfigs() {}

    /** Returns why this Kafka topic setting is unsupported, or null if it is not listed. */
    public static @Nullable String topicReason(String name) {
        return find(TOPIC, name);
    }

    /** Returns why this Kafka broker setting is unsupported, or null if it is not listed. */
    public static @Nullable String brokerReason(String name) {
        return find(BROKER, name);
    }

    private static @Nullable String find(Map<String, String> reasons, String name) {
        String exact = reasons.get(name);
        if (exact != null) {
            return exact;
        }
        for (Map.Entry<String, String> entry : reasons.entrySet()) {
            if (entry.getKey().endsWith(".") && name.startsWith(entry.getKey())) {
                return entry.getValue();
            }
        }
        return null;
    }

    private static Map<String, String> brokerNames() {
        Map<String, String> reasons = new LinkedHashMap<>();
        ownNames(reasons);
        each(reasons, "write rowlock.listeners.<name>.client-auth", "ssl.client.auth");
        each(reasons, "TLS is configured under quarkus.tls, and selected for each listener", "ssl.");
        each(reasons, NO_CONTROLLER, "controller.", "zookeeper.", "metadata.", "process.roles", "unstable.");
        each(reasons, "controlled shutdown is always on", "controlled.");
        each(reasons, NO_CONTROLLER, "initial.broker.registration.timeout.ms", "server.max.startup.time.ms");
        each(reasons, "leases replace broker heartbeats; write rowlock.lease.ttl", "broker.heartbeat.interval.ms");
        each(reasons, "leases replace broker heartbeats; write rowlock.lease.ttl", "broker.session.timeout.ms");
        each(reasons, "write delegation.token.secret.key", "delegation.token.master.key");
        each(reasons, "the built-in authorizer enforces ACLs once a listener authenticates", "authorizer.class.name");
        each(reasons, NO_CLASSES, "principal.builder.class", "security.");
        each(reasons, "set rowlock.listeners.<name>.sasl-mechanisms", "sasl.enabled.mechanisms");
        each(reasons, "Kerberos is not supported", "sasl.kerberos.");
        each(reasons, "ACLs decide the rights, not a token's scope", "sasl.oauthbearer.scope.claim.name");
        each(reasons, "nodes load no JAAS modules or callback handlers, and do not log in with SASL", "sasl.");
        each(reasons, "transactions are stored in PostgreSQL", "transaction.state.log.");
        each(reasons, "a transaction is aborted as soon as it times out", "transaction.abort.");
        each(reasons, "leaders always verify transactional writes", "transaction.partition.");
        each(reasons, "two-phase commit (KIP-939) is not supported", "transaction.two.phase.");
        each(
                reasons,
                "the coordinator holds a request until the previous transaction is complete",
                "add.partitions.to.txn.");
        each(
                reasons,
                "large assignments always run on a worker thread",
                "group.consumer.assignor.",
                "group.share.assignor.",
                "group.streams.assignor.");
        each(reasons, "regular expressions are matched again when topics change", "group.consumer.regex.");
        each(reasons, "share state is stored in PostgreSQL", "share.coordinator.", "group.share.initialize.");
        each(reasons, "delayed requests need no purging", "share.fetch.purgatory.");
        each(reasons, NO_CLASSES, "group.share.dlq.", "group.share.persister.", "group.streams.topology.");
        each(reasons, "feature levels turn the group protocols on", "group.coordinator.rebalance.protocols");
        each(reasons, OFFSETS_IN_SQL, "group.coordinator.", "offsets.topic.", "offsets.load.", "offsets.commit.");
        each(reasons, OWN_TIERS, "remote.", "rlmm.", "rsm.", "follower.fetch.last.tiered.offset.enable");
        each(
                reasons,
                FIXED_QUOTA_WINDOWS,
                "quota.",
                "client.quota.",
                "replication.quota.",
                "alter.log.dirs.replication.");
        each(
                reasons,
                "use the quota connection_creation_rate, or max.connections",
                "max.connection.creation.rate",
                "max.connections.per.ip",
                "max.connections.per.ip.overrides");
        each(reasons, OWN_METRICS, "metric.", "metrics.", "kafka.metrics.", "auto.include.jmx.reporter");
        each(reasons, OWN_THREADS, "num.io.threads", "num.network.threads", "background.threads");
        each(reasons, OWN_THREADS, "num.replica.alter.log.dirs.threads", "replica.alter.log.dirs.");
        each(reasons, "a follower fetches over one connection per leader", "num.replica.fetchers");
        each(
                reasons,
                "high watermarks are checkpointed on a fixed schedule",
                "replica.high.watermark.checkpoint.interval.ms");
        each(reasons, "sockets use the operating system's defaults", "replica.socket.receive.buffer.bytes");
        each(reasons, NO_CLASSES, "create.topic.policy.class.name", "alter.config.policy.class.name", "config.");
        each(reasons, "delayed requests need no purging", "producer.purgatory.", "fetch.purgatory.");
        each(reasons, "delayed requests need no purging", "delete.records.purgatory.");
        each(reasons, "sockets use the operating system's defaults", "socket.");
        each(reasons, "it applies only to Kafka's own inter-broker connections", "request.timeout.ms");
        each(
                reasons,
                "write queued.max.request.bytes, which limits the memory of queued requests",
                "queued.max.requests");
        each(reasons, "a node has only one data directory", "log.dir.", "cordoned.log.dirs");
        each(reasons, "checkpoints are written on a fixed schedule", "log.flush.offset.", "log.flush.start.offset.");
        each(reasons, "expired producers are removed on a fixed schedule", "producer.id.expiration.check.interval.ms");
        each(reasons, "an election starts as soon as a partition has no leader", "unclean.");
        each(
                reasons,
                "every eligible preferred leader is elected, with no imbalance threshold",
                "leader.imbalance.per.broker.percentage");
        each(reasons, "only record batch format version 2 is supported", "log.message.format.version", "inter.broker.");
        each(reasons, "batches are never converted to older formats", "log.message.downconversion.enable");
        each(reasons, "it is for Kafka's own tests", "internal.");
        return reasons;
    }

    private static void ownNames(Map<String, String> reasons) {
        each(reasons, "write rowlock.node-id", "node.id", "broker.id", "broker.id.generation.enable");
        each(reasons, "write rowlock.rack", "broker.rack");
        each(reasons, "write rowlock.data-dir", "log.dir", "log.dirs", "metadata.log.dir");
        each(reasons, LISTENERS, "listeners", "advertised.listeners", "listener.", "early.start.listeners");
        each(reasons, LISTENERS, "inter.broker.listener.name");
        each(reasons, "feature levels control upgrades, so remove it", "inter.broker.protocol.version");
        each(reasons, "write rowlock.listeners.peer.protocol", "security.inter.broker.protocol");
    }

    private static void each(Map<String, String> reasons, String reason, String... names) {
        for (String name : names) {
            reasons.put(name, reason);
        }
    }
}
