package io.rowlock.bench.comparison;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.ResultsPage;
import io.rowlock.bench.workload.BenchCase;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of the side-by-side comparison.
 *
 * @param cases the cases to measure
 * @param pairs the measured runs of each side, after the warm-up
 * @param scale the factor for each case's number of records
 * @param file stores finished runs, so that an interrupted command can resume; null to store none
 * @param docs whether to generate the documentation from the file
 * @param discardsRuns whether to first discard the stored runs of these cases at this scale
 * @param selfCheck whether Apache Kafka runs on both sides, which shows the noise
 */
public record ComparisonOptions(
        List<BenchCase> cases,
        int pairs,
        double scale,
        @Nullable Path file,
        boolean docs,
        boolean discardsRuns,
        boolean selfCheck) {
    public static final String USAGE = """
            Measures Rowlock and Apache Kafka side by side and prints a table in Markdown. This is the default command.

              --cases a,b     which rows (default: all):
            %s
              --quick         only the cases that the docs show; implies --remeasure
              --pairs n       measured runs of each, after a warm-up (default 5)
              --scale x       multiplies the number of records (default 1)
              --file path     stores finished runs, so that the same command resumes after an interruption
              --docs          stores them in docs/benchmarks, and generates the table and the plot of the docs from all stored runs;
                              with --pairs 0 it measures nothing. As the last argument of another benchmark, it
                              writes that benchmark's table to the docs
              --remeasure     first discards the stored runs of these cases at this scale; use it after a code change
              --self-check    Apache Kafka against itself, to see the noise
            """.formatted(BenchCase.ALL.stream()
            .map(each -> "                  %-26s %s".formatted(each.name(), each.title()))
            .collect(Collectors.joining("\n")));

    static ComparisonOptions parse(String... arguments) {
        List<BenchCase> cases = null;
        boolean quick = false;
        int pairs = 5;
        double scale = 1;
        Path file = null;
        boolean docs = false;
        boolean remeasure = false;
        boolean selfCheck = false;
        Deque<String> left = new ArrayDeque<>(List.of(arguments));
        while (!left.isEmpty()) {
            String option = left.pop();
            switch (option) {
                case "--cases" -> cases = casesNamed(NumberOptions.value(option, left));
                case "--pairs" -> pairs = NumberOptions.count(option, left);
                case "--scale" -> scale = NumberOptions.positive(option, NumberOptions.value(option, left));
                case "--file" -> file = Path.of(NumberOptions.value(option, left));
                case "--docs" -> {
                    docs = true;
                    file = ResultsPage.RUNS;
                }
                case "--quick" -> quick = true;
                case "--remeasure", "--anew" -> remeasure = true;
                case "--self-check" -> selfCheck = true;
                default -> throw new UsageException("unknown option " + option);
            }
        }
        if (remeasure && pairs == 0) {
            throw new UsageException(
                    "--remeasure with --pairs 0 would discard runs and measure none. Remove one of the options");
        }
        if (cases == null) {
            cases = quick ? BenchCase.QUICK : BenchCase.ALL;
        }
        return new ComparisonOptions(cases, pairs, scale, file, docs, remeasure || (quick && pairs > 0), selfCheck);
    }

    static List<BenchCase> casesNamed(String names) {
        return Arrays.stream(names.split(",")).map(BenchCase::named).toList();
    }
}
