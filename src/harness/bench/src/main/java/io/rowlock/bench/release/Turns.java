package io.rowlock.bench.release;

import io.rowlock.bench.comparison.Contender;
import io.rowlock.bench.measure.ProfileSummary;
import io.rowlock.bench.measure.Profiler;
import io.rowlock.bench.report.Spread;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs contenders in turns, so that a change of the machine's speed affects all of them. Progress goes to standard error.
 *
 * @param profiles whether one more run prints the CPU profiles of the first contender
 */
record Turns(ReleaseTable table, boolean profiles) {

    /** @param contenders each build, and then Kafka if it can do the work */
    void compare(Work work, String title, List<String> measures, List<Contender> contenders, int warmUps, int runs) {
        List<List<double[]>> results = Stream.<List<double[]>>generate(ArrayList::new)
                .limit(contenders.size())
                .toList();
        for (int run = -warmUps; run < runs; run++) {
            StringBuilder progress = new StringBuilder(work + (run < 0 ? " warm-up" : " run"));
            for (int i = 0; i < contenders.size(); i++) {
                double[] measured = contenders.get(i).measure();
                progress.append(' ')
                        .append(Arrays.stream(measured).mapToObj(Spread::number).toList());
                if (run >= 0) {
                    results.get(i).add(measured);
                }
            }
            System.err.println(progress);
        }
        table.add(work, title, measures, results);
        if (profiles) {
            Contender ours = contenders.get(0);
            Profiler.stacksOfEach(ours.jvms(), work.toString(), ours::measure)
                    .forEach(stacks -> System.err.print(ProfileSummary.of(stacks)));
        }
    }
}
