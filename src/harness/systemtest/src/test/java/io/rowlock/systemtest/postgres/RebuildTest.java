package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a single node that loses its embedded PostgreSQL. {@link RebuildClusterTest} covers three nodes. */
@LongTier
class RebuildTest {
    private static final int RECORDS = 20;

    private final RowlockProcess node = TestServers.node("rebuild", Map.of());

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node);

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void theNodeRefusesToStartUntilTheDatabaseIsRebuilt() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        String topic = Clients.topic(node, "orders", 2, Map.of("retention.ms", "123456789"));
        List<TopicPartition> partitions = Clients.partitions(topic, 2);
        Clients.fill(node, partitions, RECORDS);
        Set<String> before = ClusterContents.read(node);
        node.stop();
        Path postgres = node.dataDirectory().resolve("postgresql/data");
        ServerProcess.deleteTree(postgres);

        CommandResult start = node.run();
        assertThat(start.exitCode()).as(start.toString()).isEqualTo(4);
        assertThat(start.err()).hasLineCount(1).contains("no embedded PostgreSQL", "backup", "rebuild --dry-run");
        assertThat(node.run("rebuild", "--dry-run").expectSuccess().out())
                .contains(topic + ": id", "retention.ms=123456789", "committed offsets");
        assertThat(postgres).doesNotExist();

        assertThat(node.run("rebuild").expectSuccess().out()).contains("The database is rebuilt");
        node.start();
        assertThat(ClusterContents.read(node)).isEqualTo(before);
        // A producer id that was used before would make the node drop these batches as duplicates.
        Clients.fill(node, partitions, RECORDS);
        assertThat(Clients.readAll(node, partitions, Map.of())).hasSize(4 * RECORDS);
    }

    @Test
    void aSealIsDoneOnlyOnceARebuildWouldKeepIt() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        String topic = Clients.topic(node, "orders", 1, Map.of());
        Path snapshot = node.dataDirectory().resolve("metadata-snapshot.json");
        Path obstacle = Path.of(snapshot + ".tmp");
        Wait.until(
                "no snapshot can be written",
                () -> obstacle.resolve("full").toFile().mkdirs());

        CommandResult early = node.run("-b", node.bootstrap(), "link", "seal", topic, "--timeout", "5s");
        assertThat(early.err()).as(early.toString()).contains("Cannot seal the topics in time", "metadata snapshot");

        ServerProcess.deleteTree(obstacle);
        node.run("-b", node.bootstrap(), "link", "seal", topic).expectSuccess();
        assertThat(Files.readString(snapshot)).contains("rowlock.link.sealed");
    }
}
