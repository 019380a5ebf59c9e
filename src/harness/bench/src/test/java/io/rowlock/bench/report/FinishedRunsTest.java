package io.rowlock.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinishedRunsTest {
    @TempDir
    Path directory;

    @Test
    void finishedRunsSurviveAnInterruption() throws IOException {
        Path file = directory.resolve("new/runs.tsv");
        FinishedRuns first = FinishedRuns.in(file);
        first.add("kill", 312.5, 80);
        first.add("pause", 6_000, Double.NaN);
        first.add("kill", 200, 90);
        Files.writeString(file, "kill\t1", StandardOpenOption.APPEND);

        FinishedRuns second = FinishedRuns.in(file);
        second.add("kill", 400, 100);
        for (FinishedRuns runs : new FinishedRuns[] {second, FinishedRuns.in(file)}) {
            assertThat(runs.of("kill"))
                    .containsExactly(new double[] {312.5, 80}, new double[] {200, 90}, new double[] {400, 100});
            assertThat(runs.of("pause")).containsExactly(new double[] {6_000, Double.NaN});
            assertThat(runs.of("cut")).isEmpty();
        }
    }

    @Test
    void removesOnlyOneSeriesAtOneScale() throws IOException {
        Path file = directory.resolve("runs.tsv");
        FinishedRuns runs = FinishedRuns.in(file);
        runs.add("idle", 0.3, 1);
        runs.add("idle", 0.35, 2);
        runs.add("idle too", 0.3, 3);
        runs.remove("idle", 0.3);
        runs.add("idle", 0.3, 4);

        FinishedRuns kept = FinishedRuns.in(file);
        assertThat(kept.of("idle")).containsExactly(new double[] {0.35, 2}, new double[] {0.3, 4});
        assertThat(kept.of("idle too")).hasSize(1);
    }

    @Test
    void distributionHasMinMedianP90AndMax() {
        FinishedRuns runs = FinishedRuns.inMemory();
        for (int run = 10; run > 0; run--) {
            runs.add("kill", run * 100, 1);
        }
        assertThat(DistributionTable.row("killed", "records", runs.of("kill"), 0))
                .isEqualTo("| killed | 10 | records | 100 | 500 | 900 | 1000 |");
    }
}
