package io.rowlock.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.group.streams.StreamsGroupSimulation.Bug;
import io.rowlock.testkit.tier.LongTier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamsGroupSimulationTest {

    @Test
    void tasksHaveOneOwnerAndTheGroupSettles() {
        assertNoViolations(25);
    }

    @Test
    @LongTier
    void manySeeds() {
        assertNoViolations(400);
    }

    @ParameterizedTest
    @CsvSource({"REVOCATION_NOT_AWAITED, two owners", "PROCESS_IGNORED, twice in a process"})
    void findsAPlantedBug(Bug bug, String violation) {
        assertThat(LongStream.rangeClosed(1, 5)
                        .boxed()
                        .flatMap(seed -> new StreamsGroupSimulation(seed, bug).run().violations.stream()))
                .anyMatch(found -> found.startsWith(violation));
    }

    private static void assertNoViolations(int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            assertThat(new StreamsGroupSimulation(seed, Bug.NONE).run().violations)
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }
}
