package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The plan that moves everything away from a node. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
class DrainPlanTest {

    private static final String PLAN = """
            SELECT string_agg(moved ->> 'replicas', ' ')
            FROM json_array_elements(rowlock.drain_plan(1) -> 'partitions') AS moved
            """;

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore store;

    @Inject
    DrainPlanTest(AgroalDataSource dataSource, PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    @BeforeEach
    void emptyTheCluster() throws Exception {
        TestDatabase.empty(dataSource);
    }

    private void join(int id, String rack) throws Exception {
        Wait.result(store.register(new NodeRegistration(id, new UUID(id, id), rack, Map.of(), Duration.ofMinutes(1))));
    }

    private void create(List<List<Integer>> replicas) throws Exception {
        Wait.result(store.createTopics(List.of(new NewTopic(UUID.randomUUID(), "t", false, replicas, Map.of()))));
    }

    @Test
    void theLeastLoadedNodeGetsTheMostReplicas() throws Exception {
        join(1, "a");
        join(2, "a");
        join(3, "a");
        create(List.of(List.of(1), List.of(1), List.of(1), List.of(2), List.of(2)));
        assertThat(TestDatabase.ask(dataSource, PLAN)).isEqualTo("[3] [3] [2]");
    }

    @Test
    void theRestStaysWhereItIsAndRacksStayApart() throws Exception {
        join(1, "a");
        join(2, "b");
        join(3, "a");
        join(4, "b");
        create(List.of(List.of(2, 1), List.of(1, 3), List.of(3), List.of(3)));
        assertThat(TestDatabase.ask(dataSource, PLAN)).isEqualTo("[2,3] [4,3]");
    }

    @Test
    void aPartitionOnAllNodesFailsThePlan() throws Exception {
        join(1, "a");
        join(2, "b");
        create(List.of(List.of(1, 2)));
        assertThatThrownBy(() -> TestDatabase.ask(dataSource, PLAN))
                .hasMessageContaining("No node can take the replica of t-0 from node 1");
    }

    @Test
    void cordonedAndRetiringNodesGetNothing() throws Exception {
        for (int id = 1; id <= 4; id++) {
            join(id, "a");
        }
        create(List.of(List.of(1), List.of(4)));
        Wait.result(store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.AllNodes(),
                (current, overrides) -> new ConfigChange.Decision.Replace(
                        Map.of("cordoned.node.ids", "1, 2", "retiring.node.ids", "3"))))));
        assertThat(TestDatabase.ask(dataSource, PLAN)).isEqualTo("[4]");
    }
}
