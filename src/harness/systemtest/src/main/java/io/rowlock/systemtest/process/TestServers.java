package io.rowlock.systemtest.process;

import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Brokers for tests, set up to start with little CPU time. Benchmarks do not use these. */
public final class TestServers {
    private static final AtomicInteger HOMES = new AtomicInteger();

    private TestServers() {}

    /** An empty directory for the data and output of a process. No other test JVM gets the same one. */
    public static Path freshHome(String name) {
        Path home = ProjectLayout.workspace()
                .resolve(name + "-" + ProcessHandle.current().pid() + "-" + HOMES.incrementAndGet());
        ServerProcess.deleteTree(home);
        return home;
    }

    /** A node that is not yet started, with its directory named after {@code name}. With JVM options other than a heap limit, it runs on the build's Java. */
    public static RowlockProcess node(String name, Map<String, String> settings, String... jvmOptions) {
        return node(freshHome(name), settings, jvmOptions);
    }

    /** Like {@link #node(String, Map, String...)}, in a given directory. */
    public static RowlockProcess node(Path home, Map<String, String> settings, String... jvmOptions) {
        RowlockProcess node = RowlockProcess.in(home, nodeOptions(jvmOptions), settings);
        if (Stream.of(jvmOptions).allMatch(option -> option.startsWith("-Xmx"))) {
            ImageRuntime.ofThisTier().ifPresent(node::useRuntime);
        }
        return node.withPostgresTemplate();
    }

    /** The node's jar as the command line, for {@link RowlockProcess#run}. */
    public static RowlockProcess commandLine(String name) {
        return RowlockProcess.in(freshHome(name), ClassArchives.nodeOptions(), Map.of());
    }

    /** An Apache Kafka broker that is not yet started, with its directory named after {@code name}. */
    public static KafkaProcess kafka(String name, Map<String, String> settings) {
        return KafkaProcess.in(freshHome(name), kafkaOptions(), settings);
    }

    /** JVM options for a node. {@code more} come last, and so override the others. */
    public static List<String> nodeOptions(String... more) {
        return Stream.of(List.of("-Xmx256m"), ClassArchives.nodeOptions(), List.of(more))
                .flatMap(List::stream)
                .toList();
    }

    /** JVM options for Apache Kafka's broker and tools. */
    public static List<String> kafkaOptions() {
        return Stream.concat(Stream.of("-Xmx512m"), ClassArchives.kafkaOptions().stream())
                .toList();
    }
}
