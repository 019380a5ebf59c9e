package io.rowlock.bench.report;

import io.rowlock.bench.micro.HotPathBenchmark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the results of {@link HotPathBenchmark} from the file that JMH writes with {@code -prof gc -rf csv}. */
public final class HotPathTable {
    private static final String PREFIX = HotPathBenchmark.class.getName() + ".";
    private static final String ALLOCATED = ":gc.alloc.rate.norm";
    private static final int SCORE = 4;
    private static final int ERROR = 5;

    private HotPathTable() {}

    /** As Markdown; nothing without the file. */
    public static String of(Path csv) {
        if (!Files.exists(csv)) {
            return "";
        }
        Map<String, String[]> lines = new LinkedHashMap<>();
        for (String line : read(csv)) {
            String[] columns = line.replace("\"", "").split(",");
            lines.put(columns[0].replace(PREFIX, ""), columns);
        }
        StringBuilder table = new StringBuilder("| piece | µs | bytes allocated |\n| --- | --- | --- |\n");
        lines.forEach((name, columns) -> {
            String[] allocated = lines.get(name + ALLOCATED);
            if (allocated != null) {
                table.append(String.format(
                        Locale.ROOT,
                        "| %s | %.2f ± %.2f | %.0f |%n",
                        name,
                        Double.parseDouble(columns[SCORE]) / 1e3,
                        Double.parseDouble(columns[ERROR]) / 1e3,
                        Double.parseDouble(allocated[SCORE])));
            }
        });
        return table.toString();
    }

    private static List<String> read(Path csv) {
        try {
            return Files.readAllLines(csv);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + csv, e);
        }
    }
}
