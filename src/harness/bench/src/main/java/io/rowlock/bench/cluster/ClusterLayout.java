package io.rowlock.bench.cluster;

import io.rowlock.systemtest.process.PostgresAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The cluster under test. Node 1 is a packaged node in its own process. The other brokers of each rack share a JVM.
 *
 * @param data the parent of all data directories
 * @param fetchWaitMillis {@code replica.fetch.wait.max.ms}
 */
record ClusterLayout(PostgresAccess database, Path data, int brokers, int fetchWaitMillis) {

    static final int RACKS = 3;
    static final int PACKAGED_NODE = 1;

    /** Reverses {@link #toArguments}. */
    static ClusterLayout parse(List<String> words) {
        return new ClusterLayout(
                new PostgresAccess(words.get(0), words.get(1), words.get(2)),
                Path.of(words.get(3)),
                Integer.parseInt(words.get(4)),
                Integer.parseInt(words.get(5)));
    }

    List<String> toArguments() {
        return List.of(
                database.url(),
                database.user(),
                database.password(),
                data.toString(),
                Integer.toString(brokers),
                Integer.toString(fetchWaitMillis));
    }

    static int rackOf(int nodeId) {
        return (nodeId - 1) % RACKS;
    }

    static String rackName(int nodeId) {
        return "rack-" + rackOf(nodeId);
    }

    /** The brokers in the JVM of a rack. */
    List<Integer> hostedIn(int rack) {
        return IntStream.rangeClosed(PACKAGED_NODE + 1, brokers)
                .filter(id -> rackOf(id) == rack)
                .boxed()
                .toList();
    }

    Path dataDirectory(int nodeId) {
        return data.resolve("node-" + nodeId);
    }

    /** The broker settings that differ from the defaults, under Kafka's names. */
    Map<String, String> brokerSettings() {
        return Map.of("replica.fetch.wait.max.ms", Integer.toString(fetchWaitMillis));
    }
}
