package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CoordinatorSimulationTest {

    private static final int SEEDS = 100;
    private static final int STEPS = 1_000;

    @Test
    @Simulation
    void acknowledgedCommitsAreNeverLostOrOverwrittenByOlderOnes() throws InterruptedException {
        Seeds seeds = Seeds.of(SEEDS);
        Map<ErrorCode, Integer> answers = new EnumMap<>(ErrorCode.class);
        AtomicLong moves = new AtomicLong();

        seeds.run(CoordinatorSimulationTest::run, history -> {
            moves.addAndGet(history.moves());
            history.answers().forEach((error, count) -> answers.merge(error, count, Integer::sum));
        });

        if (seeds.includeTheFixedOnes()) {
            assertThat(moves).as("slots moved").hasValueGreaterThan((long) seeds.count() * CoordinatorSlots.COUNT);
            assertThat(answers)
                    .as("what the histories went through")
                    .containsKeys(
                            ErrorCode.NONE,
                            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                            ErrorCode.NOT_COORDINATOR,
                            ErrorCode.UNKNOWN_MEMBER_ID,
                            ErrorCode.REBALANCE_IN_PROGRESS);
        }
    }

    @Test
    void aMemberRejoinsIfAFormerCoordinatorDoesNotKnowItsGroup() {
        assertThat(run(612793457000021L).moves()).isPositive();
    }

    @Test
    void aFormerCoordinatorRegainsTheSlotWhileARequestIsQueued() {
        assertThat(run(905085946003040L).moves()).isPositive();
    }

    private static CoordinatorSimulation run(long seed) {
        CoordinatorSimulation history = new CoordinatorSimulation(seed);
        history.run(STEPS);
        return history;
    }
}
