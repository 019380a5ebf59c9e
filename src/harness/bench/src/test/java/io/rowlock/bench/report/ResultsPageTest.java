package io.rowlock.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.bench.report.PairedRuns.Side;
import io.rowlock.bench.workload.BenchCase;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultsPageTest {
    private static final BenchCase FIRST = BenchCase.named("partition-memory");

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
    void quickCasesLeadThePageAndTheReadmeWithTheirMachine() {
        FinishedRuns finished = FinishedRuns.inMemory();
        finished.note("machine 1");
        add(finished, 1, 4, 8);
        finished.note("machine 2");
        finished.add(Side.LEFT.of("defaults-1k"), PairedRuns.withScale(1, 1, 180));
        finished.add(Side.RIGHT.of("defaults-1k"), PairedRuns.withScale(1, 2, 200));
        finished.add(Side.LEFT.of("defaults-slow-sync"), PairedRuns.withScale(1, 1, 100));
        finished.add(Side.RIGHT.of("defaults-slow-sync"), PairedRuns.withScale(1, 2, 190));

        Map<String, String> files = new HashMap<>();
        ResultsPage.files(finished)
                .forEach((file, text) -> files.put(file.toFile().getName(), text));

        assertThat(files.get("benchmarks.md"))
                .contains("| 180 (180 to 180) | 200 (200 to 200) | 0.90 |", "Measured on machine 2;")
                .doesNotContain("machine 1");
        assertThat(files.get("README.md"))
                .contains("| higher | 180 | 200 |")
                .contains("2 ms added to each sync | throughput, MB/s | higher | 100 | 190 |");
        assertThat(files.get("defaults.svg")).contains("defaults-1k: CPU, s per GB", ">0.90<");
    }
}
