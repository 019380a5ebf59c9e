package io.rowlock.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FactorPlannerTest {

    private static final Map<Integer, String> RACKS = Map.of(1, "a", 2, "a", 3, "b", 4, "b", 5, "c", 6, "c");

    private static List<List<Integer>> resize(List<List<Integer>> topic, Set<Integer> targets, int factor) {
        FactorPlanner planner = new FactorPlanner(RACKS, targets, topic, List.of());
        return topic.stream().map(each -> planner.resize(each, each, factor)).toList();
    }

    @Test
    void aRaiseKeepsTheLeaderAndUsesEveryRackAndNodeEvenly() {
        List<List<Integer>> after = resize(Collections.nCopies(12, List.of(1)), RACKS.keySet(), 3);

        assertThat(after).allSatisfy(replicas -> {
            assertThat(replicas).startsWith(1);
            assertThat(replicas).map(RACKS::get).containsExactlyInAnyOrder("a", "b", "c");
        });
        assertThat(after.stream().flatMap(List::stream).collect(Collectors.groupingBy(id -> id, Collectors.counting())))
                .isEqualTo(Map.of(1, 12L, 3, 6L, 4, 6L, 5, 6L, 6, 6L));
    }

    @Test
    void aRaiseNeedsEnoughTargets() {
        assertThatThrownBy(() -> resize(List.of(List.of(1)), Set.of(1, 2), 3))
                .isInstanceOf(ImpossiblePlanException.class)
                .hasMessageContaining("only the nodes [1, 2]");
    }

    @Test
    void aReductionKeepsTheRacksAndTheLeader() {
        assertThat(resize(List.of(List.of(1, 2, 3), List.of(5, 3, 4)), RACKS.keySet(), 2))
                .containsExactly(List.of(1, 3), List.of(5, 4));
    }

    @Test
    void aReductionKeepsTheReplicasThatHaveAllRecords() {
        List<Integer> replicas = List.of(1, 3, 5);
        FactorPlanner planner = new FactorPlanner(RACKS, RACKS.keySet(), List.of(replicas), List.of());

        assertThat(planner.resize(replicas, List.of(5), 1)).containsExactly(5);
    }
}
