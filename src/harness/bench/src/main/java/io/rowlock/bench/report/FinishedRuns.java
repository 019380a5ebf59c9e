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
 * The results of finished runs, in a file with a line for each, so that a command that was interrupted goes on where it ended. Without a file they are in
 * memory alone. Used by one thread.
 */
public final class FinishedRuns {
    private static final String NOTE = "# ";

    private final @Nullable Path file;
    private final List<String> lines = new ArrayList<>();

    private FinishedRuns(@Nullable Path file) {
        this.file = file;
    }

    /** Those in a file, which need not be there yet; what comes is added to it. */
    public static FinishedRuns in(Path file) throws IOException {
        FinishedRuns runs = new FinishedRuns(file.toAbsolutePath());
        if (Files.exists(file)) {
            String text = Files.readString(file);
            // What has no end of line was interrupted in the middle.
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            Files.writeString(file, whole);
            runs.lines.addAll(whole.lines().toList());
        }
        return runs;
    }

    /** None yet, and none is kept. */
    public static FinishedRuns inMemory() {
        return new FinishedRuns(null);
    }

    /** What was measured in each run of a series, in their order. */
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

    /** What was said about the runs. */
    List<String> notes() {
        return lines.stream()
                .filter(line -> line.startsWith(NOTE))
                .map(line -> line.substring(NOTE.length()))
                .toList();
    }

    /** Says something about the runs that follow, unless it was said before. */
    public void note(String text) {
        if (!notes().contains(text)) {
            add(NOTE + text);
        }
    }

    /** Forgets the runs of a series that began with {@code first}; they are gone from the file when this returns. */
    public void remove(String series, double first) throws IOException {
        if (lines.removeIf(line -> line.startsWith(series + "\t" + first + "\t")) && file != null) {
            Files.write(file, lines);
        }
    }

    /** One more, which is in the file when this returns. */
    public void add(String series, double... measured) {
        add(series + "\t" + DoubleStream.of(measured).mapToObj(Double::toString).collect(Collectors.joining("\t")));
    }

    private void add(String line) {
        if (file != null) {
            try {
                Files.createDirectories(file.getParent());
                Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new IllegalStateException("cannot keep a finished run in " + file, e);
            }
        }
        lines.add(line);
    }
}
