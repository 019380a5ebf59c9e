package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.ConsumerGroupSimulation.Bug;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerGroupSimulationTest {

    @Test
    @Simulation
    void noPartitionHasTwoOwnersAndTheGroupSettles() throws InterruptedException {
        Seeds seeds = Seeds.of(50);
        Set<GroupType> convertedTo = EnumSet.noneOf(GroupType.class);
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);

        seeds.run(ConsumerGroupSimulationTest::run, history -> {
            convertedTo.addAll(history.convertedTo);
            errors.addAll(history.errors);
        });

        if (seeds.includeTheFixedOnes()) {
            assertThat(convertedTo).contains(GroupType.CLASSIC, GroupType.CONSUMER);
            assertThat(errors)
                    .contains(ErrorCode.NOT_COORDINATOR, ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.UNKNOWN_MEMBER_ID);
        }
    }

    @Test
    void anUpgradeWithOutdatedMetadataGivesNoPartitionTwoOwners() {
        assertThat(run(430224219000701L).convertedTo).contains(GroupType.CONSUMER);
    }

    @ParameterizedTest
    @ValueSource(longs = {430224219000638L, 292627634000065L})
    void aSeedThatFoundTwoOwnersPasses(long seed) {
        assertThat(run(seed).errors).contains(ErrorCode.NOT_COORDINATOR);
    }

    @ParameterizedTest
    @CsvSource({
        "REVOCATION_NOT_AWAITED, two owners",
        "REVOKING_NOT_STORED, two owners",
        "MEMBERS_NOT_STORED, unpersisted epoch",
        "TOPIC_CHANGES_IGNORED, did not settle"
    })
    void findsAPlantedBug(Bug bug, String violation) {
        assertThatThrownBy(() ->
                        LongStream.rangeClosed(1, 24).forEach(seed -> new ConsumerGroupSimulation(seed, bug).run()))
                .hasMessageContaining(violation);
    }

    private static ConsumerGroupSimulation run(long seed) {
        ConsumerGroupSimulation history = new ConsumerGroupSimulation(seed, Bug.NONE);
        history.run();
        assertThat(history.errors).doesNotContain(ErrorCode.UNKNOWN_SERVER_ERROR);
        return history;
    }
}
