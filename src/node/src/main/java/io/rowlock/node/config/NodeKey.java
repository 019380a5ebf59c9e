package io.rowlock.node.config;

import java.util.List;

/**
 * One of the node's own settings, as listed in {@code docs/reference/configuration.md}. The broker module defines
 * Kafka's settings, below {@code rowlock.broker.}.
 *
 * @param name with {@code <name>} where an operator chooses it
 * @param defaultValue as it would be written; empty if there is none, or if the description explains it
 * @param description in a sentence or two
 */
public record NodeKey(String name, String defaultValue, String description) {

    /** All settings, in the order of the documentation. */
    public static final List<NodeKey> ALL = List.of(
            new NodeKey("rowlock.node-id", "1", "The node's id: 0 or more, and unique in the cluster."),
            new NodeKey(
                    "rowlock.data-dir",
                    "data",
                    "The directory for all of the node's data. A relative path starts at the working directory."),
            new NodeKey(
                    "rowlock.rack",
                    "",
                    "The node's failure domain, such as an availability zone. Replicas are spread"
                            + " over racks, and consumers can fetch from their own rack."),
            new NodeKey(
                    "rowlock.listeners.<name>.host",
                    "127.0.0.1",
                    "The address to bind; 0.0.0.0 means all interfaces. The listener peer is for"
                            + " other nodes. The listener client and all others are for clients, which"
                            + " receive each node's address for the same listener name."),
            new NodeKey(
                    "rowlock.listeners.<name>.port",
                    "",
                    "The port to bind. The default is 9092 for client and 9093 for peer."),
            new NodeKey(
                    "rowlock.listeners.<name>.advertised-host",
                    "",
                    "The host that clients and other nodes connect to. The default is the bound"
                            + " host, or the machine's name if all interfaces are bound."),
            new NodeKey(
                    "rowlock.listeners.<name>.advertised-port",
                    "",
                    "The port that clients and other nodes connect to. The default is the bound port."),
            new NodeKey(
                    "rowlock.listeners.<name>.protocol",
                    "PLAINTEXT",
                    "The security protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. The listener peer takes only the first two."),
            new NodeKey(
                    "rowlock.listeners.<name>.tls-configuration-name",
                    "",
                    "The configuration under quarkus.tls that has the listener's key and trust store. If unset,"
                            + " a TLS listener uses Quarkus' default configuration."),
            new NodeKey(
                    "rowlock.listeners.<name>.client-auth",
                    "none",
                    "Whether clients of a TLS listener present a certificate: none, requested or required."),
            new NodeKey(
                    "rowlock.listeners.<name>.tls-engine",
                    "auto",
                    "The TLS implementation: boringssl, jdk, or auto for BoringSSL with the JDK as the fallback."),
            new NodeKey(
                    "rowlock.listeners.<name>.sasl-mechanisms",
                    "",
                    "The mechanisms of a SASL listener, separated by commas: SCRAM-SHA-256, SCRAM-SHA-512, PLAIN and OAUTHBEARER."
                            + " The default is the first three."),
            new NodeKey(
                    Administrator.USERNAME,
                    "",
                    "The first administrator: a super user that is created, if missing, with credentials for both SCRAM mechanisms."),
            new NodeKey(
                    Administrator.PASSWORD,
                    "",
                    "The administrator's first password. It does not replace the password of an existing user."),
            new NodeKey(
                    "rowlock.outbox.sources.<name>.url",
                    "",
                    "The JDBC URL of an application's database whose outbox the nodes relay. The name cluster is reserved."),
            new NodeKey(
                    "rowlock.outbox.sources.<name>.username",
                    "",
                    "The role that installed Rowlock's functions in that database."),
            new NodeKey("rowlock.outbox.sources.<name>.password", "", "That role's password."),
            new NodeKey(
                    "rowlock.outbox.sources.<name>.principal",
                    "",
                    "The principal, such as User:shop, whose ACLs apply to all rows of the source. The default is User: and the role that called rowlock.produce."),
            new NodeKey(
                    "rowlock.lease.ttl",
                    "6s",
                    "How long the node's lease lasts without a renewal, from 2s to"
                            + " 5m. After that, other nodes fence the node."),
            new NodeKey(
                    "rowlock.feature-upgrade",
                    "auto",
                    "auto raises the feature levels once all nodes support them. manual holds them back for the whole"
                            + " cluster, so that an upgrade can be rolled back."),
            new NodeKey(
                    "rowlock.health.stuck-after",
                    "60s",
                    "How long an event loop, an owner thread or the scheduler may hang"
                            + " before the liveness check fails, from 1s to 1h."),
            new NodeKey(
                    "rowlock.log.durability",
                    "fsync",
                    "Where an acknowledged record is: synced to disk (fsync), in the page cache of every"
                            + " in-sync replica (replicated), or in the leader's page cache (async)."),
            new NodeKey(
                    "rowlock.log.disk-reserve",
                    "1G",
                    "The free space to reserve on the data directory's disk, in bytes or with K,"
                            + " M, G or T. Below it, the node rejects produce requests."),
            new NodeKey(
                    "rowlock.log.journal-size",
                    "1G",
                    "The size up to which the journal grows, at least 1M. The journal makes small appends to all"
                            + " partitions durable with one sync. With 0, each partition syncs its own file."),
            new NodeKey(
                    "rowlock.log.journal-threshold",
                    "256K",
                    "The largest write to a partition that goes to the journal, up to 1M. A larger one is"
                            + " synced in its segment file, and so is not written twice."),
            new NodeKey(
                    "rowlock.log.open-files",
                    "",
                    "The maximum number of open segment files. The default is half of"
                            + " the process's open-file limit, up to 10,000."),
            new NodeKey(
                    "quarkus.datasource.jdbc.url",
                    "",
                    "The cluster's PostgreSQL database, such as jdbc:postgresql://host:5432/rowlock. If unset, the"
                            + " node runs an embedded PostgreSQL in its data directory, as a single-node cluster."),
            new NodeKey("quarkus.datasource.username", "", "The PostgreSQL user."),
            new NodeKey("quarkus.datasource.password", "", "The PostgreSQL user's password."),
            new NodeKey(
                    "rowlock.database.start-timeout",
                    "10s",
                    "How long a starting node waits for an external PostgreSQL"
                            + " before it exits with code 4, from 1s to 1h."),
            new NodeKey(
                    HttpSettings.ENABLED,
                    "true",
                    "Whether the node serves the console, the HTTP API and the schema registry. Health checks and metrics are always served."),
            new NodeKey(
                    HttpSettings.ALLOW_REMOTE,
                    "false",
                    "Whether HTTP clients without a login may come from other addresses than loopback. With security off,"
                            + " true gives full access to every client that can reach the port."),
            new NodeKey(
                    HttpSettings.ALLOWED_HOSTS,
                    "",
                    "Further host names of this node in HTTP requests, separated by commas, or * for any. IP addresses,"
                            + " localhost and the advertised hosts need no entry."),
            new NodeKey(HttpSettings.MAX_BODY_SIZE, "4M", "The largest body of an HTTP request, from 1K to 32M."),
            new NodeKey(
                    HttpSettings.MAX_REQUESTS,
                    "256",
                    "The limit of concurrent HTTP requests, including open streams. Each 256K of a body counts as one more request."),
            new NodeKey(
                    HttpSettings.METRICS_LOGIN,
                    "false",
                    "Whether /q/metrics needs the login of a user who may describe the cluster. Metrics reveal the names of topics and groups."),
            new NodeKey(HttpSettings.SESSION_LIFETIME, "8h", "How long a login to the console lasts, from 1m to 30d."),
            new NodeKey(
                    "quarkus.http.port",
                    "8080",
                    "The HTTP port for health checks, metrics, the console, the HTTP API and the schema registry."),
            new NodeKey("quarkus.http.host", "0.0.0.0", "The address that the HTTP server binds."));
}
