package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.state.ClusterEvent;
import io.rowlock.testkit.Mutant;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventPairsSimulationTest {
    private static final List<String> EVENTS =
            Stream.of(ClusterEvent.values()).map(Enum::name).toList();

    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    /** The long tier's seeds are all pairs. Higher ones add a third event. */
    @Test
    @Simulation
    void anApplicationContinuesAfterAnyTwoEvents() throws InterruptedException {
        int count = EVENTS.size();
        Set<List<String>> passed = ConcurrentHashMap.newKeySet();
        Seeds seeds = Seeds.of(count * count);
        seeds.run(
                number -> {
                    long seed = spread(number, count);
                    List<String> events = LongStream.iterate(seed, rest -> rest / count)
                            .limit(seed < (long) count * count ? 2 : 3)
                            .mapToObj(rest -> EVENTS.get(Math.floorMod(rest, count)))
                            .toList();
                    new SimulatedBackups().accept(events, seed);
                    return events;
                },
                passed::add);
        int distinct = Math.min(seeds.count(), count * count);
        assertThat(passed).hasSizeGreaterThanOrEqualTo(seeds.includeTheFixedOnes() ? distinct : 1);
    }

    /** Orders the pairs so that the safety tier's quarter has each event equally often, in both positions. */
    private static long spread(long number, long count) {
        return number < count * count ? number % count + count * ((number + number / count) % count) : number;
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
        share offsets are not copied; FAILOVER; [jobs]; broker.group.CopiedShareOffsets; changes.isEmpty(); true
        positions stay; RESTORE; [problems after RESTORE]; broker.outbox.PositionRewind; lowered.isEmpty(); true
        a restore leaves no gap; RESTORE; [the payment at offset; broker.cluster.rules.BucketRestoreRules; gaps(image, divergences); Map.of()
        a failover leaves no gap; FAILOVER; [the payment at offset; broker.link.control.LinkSession; gaps.isEmpty(); true
        a table drops its rows; RESTORE; [table]; broker.outbox.sink.SinkPlan; !isTable || keepsRows; !isTable
        startup settings are lost; RESTORE; [retention]; node.backup.RestorePlan; putAll(addedSettings()); clear()
        """)
    @SuppressWarnings("unchecked") // The mutant is a SimulatedBackups.
    void findsAPlantedBug(String bug, String event, String symptom, String className, String from, String to)
            throws Exception {
        ObjLongConsumer<List<String>> mutant = new Mutant("io.rowlock", new Mutant.Change(className, from, to))
                .create(SimulatedBackups.class, ObjLongConsumer.class);
        assertThatThrownBy(() -> mutant.accept(List.of(event), 0)).as(bug).hasMessageContaining(symptom);
    }
}
