package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.ConsumerGroupSimulation.Bug;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerGroupSimulationTest {

    @Test
    void noPartitionHasTwoOwnersAndTheGroupSettles() {
        List<ConsumerGroupSimulation> histories = run(16, Bug.NONE);
        assertThat(histories.stream().flatMap(history -> history.convertedTo.stream()))
                .contains(GroupType.CLASSIC, GroupType.CONSUMER);
        assertThat(histories.stream().flatMap(history -> history.errors.stream()))
                .contains(ErrorCode.NOT_COORDINATOR, ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.UNKNOWN_MEMBER_ID)
                .doesNotContain(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @Test
    @SafetyTier
    void manySeeds() {
        assertThat(run(150, Bug.NONE)).noneMatch(history -> history.errors.contains(ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    @ParameterizedTest
    @CsvSource({
        "REVOCATION_NOT_AWAITED, two owners",
        "REVOKING_NOT_STORED, two owners",
        "MEMBERS_NOT_STORED, unpersisted epoch",
        "TOPIC_CHANGES_IGNORED, did not settle"
    })
    void findsAPlantedBug(Bug bug, String violation) {
        assertThatThrownBy(() -> run(24, bug)).cause().hasMessageContaining(violation);
    }

    private static List<ConsumerGroupSimulation> run(int seeds, Bug bug) {
        List<ConsumerGroupSimulation> histories = new ArrayList<>();
        for (long seed = 1; seed <= seeds; seed++) {
            ConsumerGroupSimulation history = new ConsumerGroupSimulation(seed, bug);
            try {
                history.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("new ConsumerGroupSimulation(" + seed + ", Bug." + bug + ").run()", e);
            }
            histories.add(history);
        }
        return histories;
    }
}
