package io.rowlock.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.bench.report.PairedRuns.Side;
import io.rowlock.bench.workload.BenchCase;
import java.io.IOException;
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
        finished.add(Side.LEFT.of("produce-1k"), PairedRuns.withScale(1, 4, 130));
        finished.add(Side.RIGHT.of("produce-1k"), PairedRuns.withScale(1, 10, 100));
        finished.add(Side.FLOOR.of("produce-1k"), PairedRuns.withScale(1, 3, 140));
        finished.add(Side.LEFT.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, 0.4));
        finished.add(Side.RIGHT.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, Double.NaN));
        finished.add(Side.FLOOR.of("commit-1"), PairedRuns.withScale(1, 0, 0, 0, 0.5));

        assertThat(PerformanceGoal.table(finished))
                .contains("| ≤ 0.35 | 0.40 | 0.30 | no |")
                .contains("| ≥ 1.2 | 1.30 | 1.40 | **yes** |")
                .contains("| ≥ 0.6 | 0.40 | 0.50 | no, nor by the floor |");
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
