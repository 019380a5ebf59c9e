package io.rowlock.systemtest.process;

import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.List;

/** Debezium's published plug-in for PostgreSQL. Maven fetches it at its first use, so that the default build does not. */
public final class DebeziumPlugin {
    private DebeziumPlugin() {}

    /** The {@code plugin.path} of a Kafka Connect worker. */
    public static Path path() {
        Path peer = ProjectLayout.root().resolve("src/harness/kafka-peer");
        CommandResult.of(List.of("mvn", "-B", "-q", "-f", peer.toString(), "dependency:unpack@debezium"), "")
                .expectSuccess();
        return peer.resolve("target/debezium");
    }
}
