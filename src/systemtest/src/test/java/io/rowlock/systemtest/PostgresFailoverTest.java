package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The primary of a PostgreSQL with a synchronous standby dies: the address of both is all that a node needs to go on. */
@LongTier
class PostgresFailoverTest {

    @Test
    void aNodeGoesOnWithTheStandbyAndNothingIsLost() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        Optional<Path> programs = PostgresPair.programs();
        RequiredTool.isThere(programs.isPresent(), "a whole PostgreSQL", "apt-get install postgresql");
        try (PostgresPair postgres = new PostgresPair(programs.orElseThrow(), TestServers.freshHome("postgres-pair"));
                RowlockProcess node = TestServers.node(
                        "failover-of-postgres",
                        Map.of(
                                "quarkus.datasource.jdbc.url",
                                postgres.url(),
                                "quarkus.datasource.username",
                                PostgresPair.USER,
                                "quarkus.datasource.password",
                                "none",
                                "rowlock.database.start-timeout",
                                "2m"))) {
            node.start();
            String before = Clients.topic(node, "before", 1, Map.of());
            TopicPartition partition = new TopicPartition(before, 0);
            Clients.fill(node, List.of(partition), 10);
            commit(node, partition, 7);

            postgres.failOver();
            Clients.fill(node, List.of(partition), 10);
            try (Admin admin = Clients.admin(node)) {
                assertThat(Clients.committed(admin, "readers")).isEqualTo(Map.of(partition, 7L));
            }
            commit(node, partition, 20);
            String after = Clients.topic(node, "after", 1, Map.of());
            Clients.fill(node, List.of(new TopicPartition(after, 0)), 10);
            assertThat(Clients.readAll(node, List.of(partition), Map.of())).hasSize(20);
            assertThat(node.output()).doesNotContain("older than before");
        }
    }

    private static void commit(RowlockProcess node, TopicPartition partition, long offset) {
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.alterConsumerGroupOffsets("readers", Map.of(partition, new OffsetAndMetadata(offset)))
                    .all());
        }
    }
}
