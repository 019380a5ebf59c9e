package io.rowlock.bench.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.measure.CpuCategory;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.report.ComparisonTable;
import io.rowlock.bench.report.PairedRuns;
import io.rowlock.bench.report.Spread;
import io.rowlock.bench.scale.OffsetTableBenchmark;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.systemtest.load.TableUse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeasuringTest {
    private static final BenchCase ONE_KIB = BenchCase.named("produce-1k");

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
        assertThat(ComparisonTable.rows(ONE_KIB, new PairedRuns(1, runs(1), runs(4), runs(0.8))))
                .contains(
                        "| a bare loop in its place: broker CPU, s per GB | 0.80 (0.80 to 0.80) | 4.00 (4.00 to 4.00) | 0.20 |")
                .contains("| broker CPU, s per GB | 1.00 (1.00 to 1.00) | 4.00 (4.00 to 4.00) | 0.25 |")
                .contains("| PostgreSQL CPU, s per GB | 0.00 (0.00 to 0.00) | 0.00 (0.00 to 0.00) |  |");
    }

    @Test
    void casesWithTheSameSetupShareBrokers() {
        List<BenchCase> cases = ComparisonOptions.parse(
                        "--cases", "produce-1k,latency,idle,produce-1k-20000,tail-1,replicate-1k")
                .cases();
        assertThat(BenchCase.bySetup(cases))
                .extracting(sharing ->
                        sharing.stream().map(BenchCase::name).toList().toString())
                .containsExactly("[produce-1k, tail-1]", "[latency]", "[idle]", "[produce-1k-20000]", "[replicate-1k]");
    }

    @Test
    void theBareLoopWritesWhatAStockProducerSends() {
        BenchCase synced = BenchCase.named("synced-against-unsynced");
        try (BenchTarget bare = BenchTarget.bare(synced)) {
            bare.createTopic("floor", 3);
            bare.writeToEach("floor", 3);
            Path files = bare.server().dataDirectory().resolve("floor");
            assertThat(files.toFile().listFiles()).hasSize(3).allMatch(file -> file.length() > 100);
            bare.deleteTopic("floor");
            assertThat(files).doesNotExist();
        }
    }

    @Test
    void bareLoopsReplicateAndAStockConsumerReadsFromThem() {
        try (BenchTarget bare = BenchTarget.bare(BenchCase.named("replicate-1k"))) {
            bare.createTopic("floor", 3);
            bare.writeToEach("floor", 3);
            bare.writeToEach("floor", 3);
            assertThat(bare.servers())
                    .hasSize(3)
                    .allSatisfy(node -> assertThat(node.dataDirectory()
                                    .resolve("floor")
                                    .toFile()
                                    .listFiles())
                            .hasSize(3)
                            .allMatch(file -> file.length() > 300));
            assertThat(LoadGenerator.consume(bare, "floor", 2)).isPositive();
        }
    }

    @Test
    void bareBrokerStoresCommitsInPostgres() throws SQLException {
        try (BenchTarget bare = BenchTarget.bare(BenchCase.named("commit-1"))) {
            bare.createTopic("floor", 1);
            assertThat(LoadGenerator.commit(bare, "floor", 1, 20)).isPositive();
            try (Connection connection = bare.postgres().orElseThrow().connect();
                    ResultSet row = connection
                            .createStatement()
                            .executeQuery("SELECT committed_offset FROM public.bare_loop")) {
                assertThat(row.next()).isTrue();
                assertThat(row.getLong(1)).isEqualTo(19);
            }
        }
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
    void parsesTheSummaryLineInsteadOfProgressLines() {
        String output = """
                62465 records sent, 12493.0 records/sec (12.20 MB/sec), 1789.7 ms avg latency, 2000.0 ms max latency.
                100000 records sent, 50000.0 records/sec (48.83 MB/sec), 400.12 ms avg latency, 700.00 ms max latency, 390 ms 50th, 600 ms 95th, 650 ms 99th, 690 ms 99.9th.
                """;
        LoadGenerator.Measured measured = LoadGenerator.produced(output, 1_024, 100_000);
        assertThat(measured.megabytesPerSecond()).isEqualTo(51.2, within(1e-9));
        assertThat(measured.p99Ms()).isEqualTo(650);
        assertThatThrownBy(() -> LoadGenerator.produced(output, 1_024, 62_465))
                .isInstanceOf(IllegalStateException.class);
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
                "--cases", "consume-1k,produce-1k", "--pairs", "7", "--scale", "0.5", "--self-check");
        assertThat(options.cases()).extracting(BenchCase::name).containsExactly("consume-1k", "produce-1k");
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
    void quickModeMeasuresItsCasesAgainWithoutTheFloor() {
        ComparisonOptions options = ComparisonOptions.parse("--quick");

        assertThat(options.cases()).isEqualTo(BenchCase.QUICK).noneMatch(BenchCase::floor);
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

    @Test
    void omitsTablesWithoutUpdates() {
        Map<String, TableUse> tables =
                new TreeMap<>(Map.of("busy", new TableUse(40_960, 1_000, 995), "quiet", new TableUse(8_192, 0, 0)));
        assertThat(OffsetTableBenchmark.table(tables)).endsWith("| --- |\n| busy | 40 | 1000 | 99.5 % |\n");
    }
}
