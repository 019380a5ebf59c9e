package io.rowlock.bench.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the results of finished runs, one line each, so that an interrupted command can resume. Without a file, the
 * results stay in memory. Not thread-safe.
 */
public final class FinishedRuns {
    private static final String NOTE = "# ";

    private final @Nullable Path file;
    private final List<String> lines = new ArrayList<>();

    private FinishedRuns(@Nullable Path file) {
        this.file = file;
    }

    /** Loads the runs from a file, which need not exist. New runs are appended to it. */
    public static FinishedRuns in(Path file) throws IOException {
        FinishedRuns runs = new FinishedRuns(file.toAbsolutePath());
        if (Files.exists(file)) {
            String text = Files.readString(file);
            // An interrupted write leaves a last line without a newline.
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            Files.writeString(file, whole);
            runs.lines.addAll(whole.lines().toList());
        }
        return runs;
    }

    /** Returns an empty store without a file. */
    public static FinishedRuns inMemory() {
        return new FinishedRuns(null);
    }

    /** Returns the measures of each run of a series, in order. */
    public List<double[]> of(String series) {
        return lines.stream()
                .map(line -> line.split("\t", -1))
                .filter(columns -> columns[0].equals(series))
                .map(columns -> Arrays.stream(columns)
                        .skip(1)
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .toList();
    }

    /** Returns the note that precedes the latest run of a series, or an empty string. */
    String noteOf(String series) {
        int end = lines.size();
        while (end > 0 && !lines.get(end - 1).startsWith(series + "\t")) {
            end--;
        }
        return noteBefore(end);
    }

    private String noteBefore(int end) {
        return lines.subList(0, end).stream()
                .filter(line -> line.startsWith(NOTE))
                .reduce((earlier, later) -> later)
                .map(line -> line.substring(NOTE.length()))
                .orElse("");
    }

    /** Adds a note about the following runs, unless it is the latest note already. */
    public void note(String text) {
        if (!noteBefore(lines.size()).equals(text)) {
            add(NOTE + text);
        }
    }

    /** Removes the runs of a series whose first value is {@code first}, also from the file. */
    public void remove(String series, double first) throws IOException {
        if (lines.removeIf(line -> line.startsWith(series + "\t" + first + "\t")) && file != null) {
            Files.write(file, lines);
        }
    }

    /** Adds a run, and appends it to the file. */
    public void add(String series, double... measured) {
        add(series + "\t" + DoubleStream.of(measured).mapToObj(Double::toString).collect(Collectors.joining("\t")));
    }

    private void add(String line) {
        if (file != null) {
            try {
                Files.createDirectories(file.getParent());
                Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new IllegalStateException("cannot store a finished run in " + file, e);
            }
        }
        lines.add(line);
    }
}
