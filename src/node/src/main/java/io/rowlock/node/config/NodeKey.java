package io.rowlock.node.config;

import java.util.List;

/**
 * A setting of the node's own, as {@code docs/reference/configuration.md} lists it. Kafka's settings, below {@code rowlock.broker.}, are the
 * broker's.
 *
 * @param name with {@code <name>} where an operator chooses it
 * @param defaultValue as it would be written; empty where there is none, or where {@code meaning} says how it is found
 * @param description in a sentence or two
 */
public record NodeKey(String name, String defaultValue, String description) {

    /** All of them, in the order in which they are read best. */
    public static final List<NodeKey> ALL = List.of(
            new NodeKey("rowlock.node-id", "1", "Who the node is in its cluster: 0 or more, and no other node's."),
            new NodeKey(
                    "rowlock.data-dir",
                    "data",
                    "The directory that holds everything the node keeps; relative to the working directory."),
            new NodeKey(
                    "rowlock.rack",
                    "",
                    "What fails together with this node, such as a zone. Replicas are spread over racks, and consumers may"
                            + " read in theirs."),
            new NodeKey(
                    "rowlock.listeners.<name>.host",
                    "127.0.0.1",
                    "The address to listen on; 0.0.0.0 is every one. client is for clients and peer for other nodes; any"
                            + " other name makes one more for clients, who are told the other nodes' addresses of that"
                            + " name."),
            new NodeKey("rowlock.listeners.<name>.port", "", "The port: 9092 of client and 9093 of peer by default."),
            new NodeKey(
                    "rowlock.listeners.<name>.advertised-host",
                    "",
                    "What others are told to connect to: by default the host, or the machine's name where that is every"
                            + " address."),
            new NodeKey(
                    "rowlock.listeners.<name>.advertised-port", "", "The port that goes with it; by default the port."),
            new NodeKey("rowlock.listeners.<name>.protocol", "PLAINTEXT", "Nothing else is served so far."),
            new NodeKey(
                    "rowlock.lease.ttl",
                    "6s",
                    "How long the node may be silent before others take its place, from 2s to 5m."),
            new NodeKey(
                    "rowlock.feature-upgrade",
                    "auto",
                    "auto raises the feature levels once all nodes support them. manual holds them back for the whole"
                            + " cluster, so that an upgrade can be rolled back."),
            new NodeKey(
                    "rowlock.health.stuck-after",
                    "60s",
                    "How long a thread that others wait for may hang before the node says that only a restart helps, from 1s to"
                            + " 1h."),
            new NodeKey(
                    "rowlock.log.durability",
                    "fsync",
                    "What an acknowledgement promises: fsync, synced to disk; replicated, in the memory of the in-sync"
                            + " replicas' machines; async, in that of the leader's."),
            new NodeKey(
                    "rowlock.log.disk-reserve",
                    "1G",
                    "What records leave free of the data directory's disk, in bytes or with K, M, G or T."),
            new NodeKey(
                    "rowlock.log.open-files",
                    "",
                    "How many files of partitions may be open at once: by default half of what the process may open, and"
                            + " 10,000 at most."),
            new NodeKey(
                    "quarkus.datasource.jdbc.url",
                    "",
                    "The PostgreSQL that the cluster shares, such as jdbc:postgresql://host:5432/rowlock. Without it the"
                            + " node runs one of its own below the data directory, and is alone."),
            new NodeKey("quarkus.datasource.username", "", "Who enters that PostgreSQL."),
            new NodeKey("quarkus.datasource.password", "", "With which password."),
            new NodeKey(
                    "rowlock.database.start-timeout",
                    "10s",
                    "How long a node that starts waits for a PostgreSQL that is not its own before it ends with exit"
                            + " code 4, from 1s to 1h."),
            new NodeKey("quarkus.http.port", "8080", "Where health checks and metrics are served."),
            new NodeKey("quarkus.http.host", "0.0.0.0", "The address of that port."));
}
