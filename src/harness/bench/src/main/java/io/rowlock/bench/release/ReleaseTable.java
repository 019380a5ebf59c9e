package io.rowlock.bench.release;

import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The comparison's results as a table in Markdown. */
final class ReleaseTable {
    private static final Spread NONE = new Spread(Double.NaN, Double.NaN, Double.NaN);

    private final int builds;
    private final Map<Work, List<List<String>>> rows = new EnumMap<>(Work.class);

    /** @param builds 2, or 1 without the previous release */
    ReleaseTable(int builds) {
        this.builds = builds;
    }

    /** @param runs those of each build, and then those of Kafka if it can do the work */
    void add(Work work, String title, List<String> measures, List<List<double[]>> runs) {
        IntStream.range(0, measures.size()).forEach(i -> {
            List<Spread> spreads =
                    runs.stream().map(side -> Spread.of(side, run -> run[i])).toList();
            Spread ours = spreads.get(0);
            Spread release = builds > 1 ? spreads.get(1) : NONE;
            Spread kafka = spreads.size() > builds ? spreads.get(builds) : NONE;
            rows.computeIfAbsent(work, any -> new ArrayList<>())
                    .add(List.of(
                            title,
                            measures.get(i),
                            ours.toString(),
                            kafka.toString(),
                            ratio(ours, kafka),
                            release.toString(),
                            ratio(ours, release)));
        });
    }

    private static String ratio(Spread ours, Spread theirs) {
        return theirs.median() > 0 ? Spread.number(ours.median() / theirs.median()) : "";
    }

    @Override
    public String toString() {
        MarkdownTable table =
                new MarkdownTable("work", "measure", "Rowlock", "Kafka", "ratio", "previous release", "ratio");
        rows.values().stream().flatMap(List::stream).forEach(row -> table.row(row.toArray(String[]::new)));
        return table.toString();
    }
}
