package io.rowlock.broker.simulation.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimTable;
import io.rowlock.broker.simulation.SteppedCluster;
import io.rowlock.testkit.QuietLog;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A sink whose reads from a leader take longer than their first time limit. */
class SlowLeaderSinkTest extends SteppedCluster {
    @Test
    void theSinkReachesTheEnd() {
        try (QuietLog quiet = new QuietLog("io.rowlock")) {
            SimOutbox database = new SimOutbox(world, "shop");
            world.outboxes.add(database);
            cluster.createTopic(2);
            cluster.nodes.forEach(SimNode::start);
            database.commit(LongStream.range(0, 3_000)
                    .mapToObj(id -> new OutboxRow(
                            id,
                            null,
                            world.clock.wallMillis(),
                            Principal.ANONYMOUS,
                            cluster.topic.name(),
                            (int) id % cluster.topic.partitions(),
                            new byte[100],
                            Long.toString(id).getBytes(UTF_8),
                            List.of(),
                            100,
                            null))
                    .toList());
            world.scheduler.advance(Duration.ofSeconds(20));
            cluster.nodes.forEach(node -> world.network.limitResponses(node.machine(), 5_000));

            SimTable table = new SimTable(world, database, cluster.topic.name(), Sink.Mode.ALL);

            world.scheduler.advance(Duration.ofSeconds(15));
            assertThat(table.values()).isNotEmpty().hasSizeLessThan(3_000);
            world.scheduler.advance(Duration.ofMinutes(3));
            world.requireNoFailure();
            assertThat(table.values()).hasSize(3_000).doesNotHaveDuplicates();
        }
    }
}
