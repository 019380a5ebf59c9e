package io.rowlock.testkit.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedsTest {

    private static final String COMMAND = "mvn -pl src/engine/log -am test -Psafety -Dtest='SomeTest#holds'"
            + " -Drowlock.simulation.seeds=1 -Drowlock.simulation.seed=";

    private final List<Long> passed = new ArrayList<>();

    private static Seeds seeds(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        return new Seeds(new SimulationName("src/engine/log", "SomeTest#holds"), 60, properties);
    }

    @Test
    void runsEachSeedOnce() throws InterruptedException {
        Seeds seeds = seeds(Map.of());

        seeds.run(seed -> seed, passed::add);

        assertThat(passed)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, 60).boxed().toList());
        assertThat(seeds.includeTheFixedOnes()).isTrue();
    }

    @Test
    void theSafetyTierRunsAQuarterUnlessTheSimulationNeedsMore() {
        assertThat(Seeds.safetyCount(600, 1)).isEqualTo(150);
        assertThat(Seeds.safetyCount(50, 1)).isEqualTo(13);
        assertThat(Seeds.safetyCount(48, 16)).isEqualTo(16);
    }

    @Test
    void listsEveryFailingSeed() {
        assertThatThrownBy(() -> seeds(Map.of()).run(SeedsTest::failEveryFifth, passed::add))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("12 of 60 seeds from 0 on failed: [4, 9, 14, 19, 24, 29, 34, 39, 44, 49, 54, 59]")
                .hasMessageContaining(COMMAND + 4)
                .hasMessageContaining("seed 59: java.io.IOException: broken disk");
        assertThat(passed).hasSize(48);
    }

    @Test
    void reportsEachFailureWithItsCommand(@TempDir Path directory) throws IOException {
        Path report = directory.resolve("report");
        Seeds seeds = seeds(Map.of(Seeds.FIRST, "100", Seeds.COUNT, "10", Seeds.REPORT, report.toString()));

        assertThatThrownBy(() -> seeds.runOneAtATime(SeedsTest::failEveryFifth, passed::add))
                .isInstanceOf(AssertionError.class);

        assertThat(Files.readAllLines(report))
                .containsExactly(
                        "FAILED SomeTest#holds, seed 104: java.lang.AssertionError: lost record",
                        "    " + COMMAND + 104,
                        "FAILED SomeTest#holds, seed 109: java.io.IOException: broken disk",
                        "    " + COMMAND + 109,
                        "Ran SomeTest#holds: 10 seeds from 100 on, 2 failed");
    }

    @Test
    void aTimeReplacesTheCount() throws InterruptedException {
        Seeds seeds = seeds(Map.of(Seeds.FIRST, "7", Seeds.COUNT, "1", Seeds.TIME, "PT0.2S"));
        long start = System.nanoTime();

        seeds.run(seed -> seed, passed::add);

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(200_000_000);
        assertThat(passed.stream().sorted().toList())
                .isNotEmpty()
                .isEqualTo(LongStream.range(7, 7L + seeds.count()).boxed().toList());
        assertThat(seeds.includeTheFixedOnes()).isFalse();
    }

    @Test
    void anEndlessHistoryFails() {
        Seeds seeds = seeds(Map.of(Seeds.TIMEOUT, "PT0.05S"));

        assertThatThrownBy(() -> seeds.run(seed -> new SynchronousQueue<Long>().take(), passed::add))
                .hasMessageContaining("seed 0: java.lang.AssertionError: The history did not end");
    }

    @Test
    void rejectsATestThatTheSearchWouldOmit() {
        assertThatThrownBy(() -> Seeds.of(1)).hasMessageContaining("Mark the test method");
    }

    private static long failEveryFifth(long seed) throws IOException {
        if (seed % 10 == 4) {
            throw new AssertionError("lost record");
        }
        if (seed % 10 == 9) {
            throw new IOException("broken disk");
        }
        return seed;
    }
}
