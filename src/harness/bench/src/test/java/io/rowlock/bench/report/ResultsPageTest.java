package io.rowlock.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.bench.report.PairedRuns.Side;
import io.rowlock.bench.workload.BenchCase;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultsPageTest {
    private static final BenchCase FIRST = BenchCase.named("produce-1k");

    @Test
    void docsMatchTheStoredRuns() throws IOException {
        ResultsPage.files(FinishedRuns.in(ResultsPage.RUNS))
                .forEach((file, content) -> assertThat(file)
                        .as("regenerate it with 'rowlock-bench.jar --docs --pairs 0'")
                        .hasContent(content));
    }

    @Test
    void runsOfDifferentSizesAreNotMixed() {
        FinishedRuns finished = FinishedRuns.inMemory();
        add(finished, 0.1, 9, 9);
        add(finished, 0.5, 1, 4);
        finished.add(Side.LEFT.of(FIRST.name()), PairedRuns.withScale(0.5, 7, 0, 0, 0));

        PairedRuns pairs = PairedRuns.largest(FIRST.name(), finished).completePairs();
        assertThat(pairs.scale()).isEqualTo(0.5);
        assertThat(pairs.count()).isEqualTo(1);
        assertThat(ComparisonTable.rows(FIRST, pairs)).contains("1.00 (1.00 to 1.00) | 4.00 (4.00 to 4.00) | 0.25 |");
        assertThat(ComparisonTable.rows(FIRST, PairedRuns.of(FIRST.name(), 1, finished)))
                .isEmpty();
    }

    private static void add(FinishedRuns finished, double scale, double ours, double theirs) {
        finished.add(Side.LEFT.of(FIRST.name()), PairedRuns.withScale(scale, ours, 0, 0, 0));
        finished.add(Side.RIGHT.of(FIRST.name()), PairedRuns.withScale(scale, theirs, 0, 0, 0));
    }

    @Test
    void goalIsMetMissedOrBeyondTheFloor() {
        FinishedRuns finished = FinishedRuns.inMemory();
        finished.add(Side.LEFT.of("synced-against-synced"), PairedRuns.withScale(1, 4, 430));
        finished.add(Side.RIGHT.of("synced-against-synced"), PairedRuns.withScale(1, 10, 100));
        finished.add(Side.FLOOR.of("synced-against-synced"), PairedRuns.withScale(1, 3, 440));
        finished.add(Side.LEFT.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, 0.4));
        finished.add(Side.RIGHT.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, Double.NaN));
        finished.add(Side.FLOOR.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, 0.5));

        assertThat(PerformanceGoal.table(finished))
                .contains("| ≤ 0.3 | 0.40 | 0.30 | no |")
                .contains("| ≥ 4 | 4.30 | 4.40 | **yes** |")
                .contains("| ≥ 0.6 | 0.40 | 0.50 | no, nor by the floor |");
    }

    @Test
    void quickCasesLeadThePageAndTheReadmeWithTheirMachine() {
        FinishedRuns finished = FinishedRuns.inMemory();
        finished.note("machine 1");
        add(finished, 1, 4, 8);
        finished.note("machine 2");
        finished.add(Side.LEFT.of("defaults-1k"), PairedRuns.withScale(1, 1, 180));
        finished.add(Side.RIGHT.of("defaults-1k"), PairedRuns.withScale(1, 2, 200));
        finished.add(Side.LEFT.of("defaults-latency"), PairedRuns.withScale(1, 12, 3));
        finished.add(Side.RIGHT.of("defaults-latency"), PairedRuns.withScale(1, 16, 3));

        Map<String, String> files = new HashMap<>();
        ResultsPage.files(finished)
                .forEach((file, text) -> files.put(file.toFile().getName(), text));

        assertThat(files.get("benchmarks.md"))
                .contains("| 0.50 | ratio ≤ 0.8: **met** |", "| 0.90 | ratio ≥ 0.95: missed |")
                .contains("| 0.75 | ratio ≤ 1: **met**; Rowlock ≤ 10: missed |", "Measured on machine 2;");
        assertThat(files.get("README.md")).contains("| 0.50 (1.00 s) | 0.90 (180 MB/s) |", "0.75 (p99 of 12.0 ms)");
        assertThat(files.get("defaults.svg")).contains("defaults-1k: CPU, s per GB", ">0.90<");
        assertThat(files.get("results.md")).contains("machine 1.").doesNotContain("machine 2");
    }

    @Test
    void aCurveIsOfOneScale() {
        FinishedRuns finished = FinishedRuns.inMemory();
        add(finished, 0.3, 5, 9);
        add(finished, 1, 4, 8);
        finished.add(Side.LEFT.of("produce-1k-12"), PairedRuns.withScale(0.3, 2));
        finished.add(Side.RIGHT.of("produce-1k-12"), PairedRuns.withScale(0.3, 3));

        assertThat(Curve.ALL.get(0).points(finished))
                .extracting(point -> point.left().median())
                .containsExactly(5.0, 2.0);
    }

    @Test
    void curvePointsAreSortedAndDistinct() {
        FinishedRuns finished = FinishedRuns.inMemory();
        for (BenchCase each : BenchCase.ALL) {
            finished.add(Side.LEFT.of(each.name()), PairedRuns.withScale(1, 2));
            finished.add(Side.RIGHT.of(each.name()), PairedRuns.withScale(1, 3));
        }
        for (Curve curve : Curve.ALL) {
            assertThat(curve.points(finished)).as(curve.name()).hasSizeGreaterThan(2);
            assertThat(curve.points(finished))
                    .extracting(Plot.Point::x)
                    .isSorted()
                    .doesNotHaveDuplicates();
        }
    }
}
