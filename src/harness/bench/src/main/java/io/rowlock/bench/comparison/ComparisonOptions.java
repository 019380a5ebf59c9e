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
 * The command line.
 *
 * @param cases to be measured
 * @param pairs measured runs of each contender, after the warm-up
 * @param scale of the number of records, against what a case has at 1
 * @param file keeps finished runs, so that the same command goes on where it was interrupted; null to keep none
 * @param docs whether the documentation is written from the file
 * @param discardsRuns whether the runs that the file has of these cases at this scale are forgotten first
 * @param selfCheck whether Apache Kafka takes both sides: what the table then shows is noise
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
            Measures Rowlock and Apache Kafka side by side and prints a table in Markdown. Without a first word: these cases.

              --cases a,b     which rows (default: all):
            %s
              --pairs n       measured runs of each, after a warm-up (default 5)
              --scale x       multiplies the number of records (default 1)
              --file path     keeps finished runs: the same command goes on where it was interrupted
              --docs          keeps them in docs/benchmarks, and writes the tables and plots of docs/benchmarks.md from all that is there;
                              with --pairs 0 it measures nothing
              --anew          forgets the kept runs of these cases at this scale, as after a change of the code; leave it out to go on
              --self-check    Apache Kafka against itself, to see the noise
            """.formatted(BenchCase.ALL.stream()
            .map(each -> "                  %-26s %s".formatted(each.name(), each.title()))
            .collect(Collectors.joining("\n")));

    static ComparisonOptions parse(String... arguments) {
        List<BenchCase> cases = BenchCase.ALL;
        int pairs = 5;
        double scale = 1;
        Path file = null;
        boolean docs = false;
        boolean anew = false;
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
                case "--anew" -> anew = true;
                case "--self-check" -> selfCheck = true;
                default -> throw new UsageException("unknown option " + option);
            }
        }
        if (anew && pairs == 0) {
            throw new UsageException("--anew with --pairs 0 would forget runs and measure none: leave one of them out");
        }
        return new ComparisonOptions(cases, pairs, scale, file, docs, anew, selfCheck);
    }

    private static List<BenchCase> casesNamed(String names) {
        return Arrays.stream(names.split(",")).map(BenchCase::named).toList();
    }
}
