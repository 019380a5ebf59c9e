package io.rowlock.bench.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.measure.CpuCategory;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.report.ComparisonTable;
import io.rowlock.bench.report.PairedRuns;
import io.rowlock.bench.report.Spread;
import io.rowlock.bench.workload.BenchCase;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeasuringTest {
    private static final BenchCase ONE_KIB = BenchCase.named("defaults-1k");

    @Test
    void theMedianIsTheMiddleOrBetweenTheTwoMiddles() {
        assertThat(Spread.of(runs(3, 1, 9), run -> run[0])).isEqualTo(new Spread(3, 1, 9));
        assertThat(Spread.of(runs(8, 2, 4, 1), run -> run[0])).isEqualTo(new Spread(3, 1, 8));
        assertThatThrownBy(() -> Spread.of(runs(), run -> run[0])).isInstanceOf(IllegalArgumentException.class);
    }

    private static List<double[]> runs(double... seconds) {
        return DoubleStream.of(seconds)
                .mapToObj(each -> new double[] {each, 100, 5, 0})
                .toList();
    }

    @Test
    void theRatioIsOursOverTheirs() {
        assertThat(ComparisonTable.rows(ONE_KIB, new PairedRuns(1, runs(1), runs(4))))
                .contains("| CPU, s per GB | 1.00 (1.00 to 1.00) | 4.00 (4.00 to 4.00) | 0.25 |");
    }

    @Test
    void casesWithTheSameSetupShareBrokers() {
        List<BenchCase> cases = ComparisonOptions.parse(
                        "--cases",
                        "defaults-1k,defaults-slow-sync,partition-memory,defaults-consume,defaults-replicated")
                .cases();
        assertThat(BenchCase.bySetup(cases))
                .extracting(sharing ->
                        sharing.stream().map(BenchCase::name).toList().toString())
                .containsExactly(
                        "[defaults-1k, defaults-consume]",
                        "[defaults-slow-sync]",
                        "[partition-memory]",
                        "[defaults-replicated]");
    }

    @Test
    void sampleCountsForItsFirstMatchingCategory() {
        String socket = "sun/nio/ch/SocketChannelImpl.write";
        assertThat(Stream.of(
                                "java/lang/Thread.run;org/postgresql/core/PGStream.flush;" + socket,
                                "java/lang/Thread.run;" + socket,
                                "java/lang/Thread.run;sun/nio/ch/FileChannelImpl.force",
                                "java/lang/Thread.run;itable stub",
                                "VMThread::run")
                        .map(stack -> CpuCategory.of(stack).title()))
                .containsExactly("SQL", "sockets", "syncs", "other Java", "rest of the JVM");
    }

    @Test
    void caseNamesAreUnique() {
        assertThat(BenchCase.ALL).extracting(BenchCase::name).doesNotHaveDuplicates();
        assertThat(BenchCase.ALL).extracting(BenchCase::title).doesNotHaveDuplicates();
    }

    @Test
    void cpuTimeGrowsWithWork() {
        double before = CpuTime.ofProcess(ProcessHandle.current().pid());
        long sum = 0;
        while (CpuTime.ofProcess(ProcessHandle.current().pid()) < before + 0.05) {
            sum++;
        }
        assertThat(sum).isPositive();
        assertThat(CpuTime.ofTree(ProcessHandle.current())).isGreaterThanOrEqualTo(before + 0.05);
    }

    @Test
    void parsesOrRejectsTheCommandLine() {
        ComparisonOptions options = ComparisonOptions.parse(
                "--cases", "defaults-consume,defaults-1k", "--pairs", "7", "--scale", "0.5", "--self-check");
        assertThat(options.cases()).extracting(BenchCase::name).containsExactly("defaults-consume", "defaults-1k");
        assertThat(options.pairs()).isEqualTo(7);
        assertThat(options.scale()).isEqualTo(0.5);
        assertThat(options.selfCheck()).isTrue();
        for (String[] wrong : new String[][] {
            {"--pairs"}, {"--pairs", "-1"}, {"--cases", "none"}, {"--fast"}, {"--anew", "--pairs", "0"}
        }) {
            assertThatThrownBy(() -> ComparisonOptions.parse(wrong)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void quickModeMeasuresItsCasesAgain() {
        ComparisonOptions options = ComparisonOptions.parse("--quick");

        assertThat(options.cases()).isEqualTo(BenchCase.QUICK);
        assertThat(options.discardsRuns()).isTrue();
        assertThat(ComparisonOptions.parse("--remeasure").discardsRuns()).isTrue();
        assertThat(ComparisonOptions.parse("--quick", "--pairs", "0").discardsRuns())
                .isFalse();
    }

    @Test
    void parsesOrRejectsNumbers() {
        Map<String, Double> defaults = Map.of("--pairs", 5.0, "--scale", 1.0);
        NumberOptions options = NumberOptions.parse(defaults, "--scale", "0.25");
        assertThat(options.number("--scale")).isEqualTo(0.25);
        assertThat(options.integer("--pairs")).isEqualTo(5);
        for (String[] wrong :
                new String[][] {{"--pairs"}, {"--pairs", "0"}, {"--pairs", "-1"}, {"--pairs", "many"}, {"--fast", "1"}
                }) {
            assertThatThrownBy(() -> NumberOptions.parse(defaults, wrong)).isInstanceOf(UsageException.class);
        }
    }
}
