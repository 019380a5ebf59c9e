package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.NodeVariant;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.measure.ProfileSummary;
import io.rowlock.bench.report.Spread;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs cases on Rowlock alone, for a fast cycle of profiling, changing and measuring. Stores nothing. */
public final class Tuning {
    public static final String USAGE = """
            tune              measures Rowlock alone, with a short warm-up
              --cases a,b     (default: those of --quick)
              --jar path      the node's quarkus-run.jar (default: this checkout's)
              --set name=x    a setting of the nodes; repeatable
              --jvm option    an option of the nodes' JVMs; repeatable
              --runs n        measured runs (default 3)
              --warm-up s     limits the warm-up of a case; new nodes get more (default 6)
              --scale x       multiplies the number of records (default 1)
              --profile       prints the CPU profile of one more run
            """;

    private static final long WARM_MEBIBYTES_PER_NODE = 1_024;
    private static final long WARM_MEBIBYTES_OF_DATA = 2_048;

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private List<BenchCase> cases = BenchCase.QUICK;
    private Path jar = ProjectLayout.nodeJar();
    private int runs = 3;
    private Duration warmUp = Duration.ofSeconds(6);
    private double scale = 1;
    private boolean profiles;

    private Tuning(Deque<String> left) {
        while (!left.isEmpty()) {
            String option = left.pop();
            switch (option) {
                case "--cases" -> cases = ComparisonOptions.casesNamed(NumberOptions.value(option, left));
                case "--jar" -> jar = Path.of(NumberOptions.value(option, left)).toAbsolutePath();
                case "--set" -> set(NumberOptions.value(option, left));
                case "--jvm" -> jvmOptions.add(NumberOptions.value(option, left));
                case "--runs" -> runs = Math.max(1, NumberOptions.count(option, left));
                case "--warm-up" -> warmUp = Duration.ofSeconds(NumberOptions.count(option, left));
                case "--scale" -> scale = NumberOptions.positive(option, NumberOptions.value(option, left));
                case "--profile" -> profiles = true;
                default -> throw new UsageException("unknown option " + option);
            }
        }
        if (!Files.isRegularFile(jar)) {
            throw new UsageException(jar + " does not exist. Package the node, or pass its jar with --jar");
        }
    }

    private void set(String setting) {
        int equals = setting.indexOf('=');
        if (equals < 1) {
            throw new UsageException("--set needs name=value, not " + setting);
        }
        settings.put(setting.substring(0, equals), setting.substring(equals + 1));
    }

    /** @param arguments see {@link #USAGE} */
    public static void run(String... arguments) throws IOException {
        new Tuning(new ArrayDeque<>(List.of(arguments))).measureAll();
    }

    private void measureAll() throws IOException {
        NodeVariant variant = new NodeVariant(jar, settings, jvmOptions);
        int nodes = cases.stream().mapToInt(BenchCase::nodes).max().orElse(1);
        try (WarmMemory memory = WarmMemory.of(WARM_MEBIBYTES_OF_DATA + nodes * WARM_MEBIBYTES_PER_NODE)) {
            for (List<BenchCase> sharing : BenchCase.bySetup(BenchCase.runnable(cases))) {
                try (CaseRunner runner = new CaseRunner(BenchTarget.rowlock(sharing.get(0), variant))) {
                    sharing.forEach(each -> measure(runner, each));
                }
            }
        }
    }

    private void measure(CaseRunner runner, BenchCase each) {
        CaseRunner.warmUp(List.of(runner), each, scale, warmUp);
        List<double[]> measured =
                Stream.generate(() -> runner.run(each, scale)).limit(runs).toList();
        List<String> measures = each.workload().measures();
        IntStream.range(0, measures.size())
                .forEach(i -> System.out.printf(
                        "%s: %s: %s%n", each.name(), measures.get(i), Spread.of(measured, run -> run[i])));
        if (profiles) {
            System.out.print(ProfileSummary.of(runner.profile(each, scale)));
        }
        runner.deleteTopic();
    }
}
