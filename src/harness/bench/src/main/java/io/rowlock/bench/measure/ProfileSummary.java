package io.rowlock.bench.measure;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the profiler's collapsed stacks as text, with the largest shares of the CPU time first. */
public final class ProfileSummary {
    private static final int ROWS = 25;
    private static final String OWN = "io/rowlock/";

    private ProfileSummary() {}

    /** @param stacks lines with the frames from the outermost one, a space, and the number of samples */
    public static String of(List<String> stacks) {
        return section(
                        "category",
                        stacks,
                        frames -> CpuCategory.of(String.join(";", frames)).title())
                + section("innermost frame", stacks, frames -> frames.get(frames.size() - 1))
                + section("innermost frame of Rowlock", stacks, frames -> innermost(frames, OWN))
                + section("innermost Java frame", stacks, frames -> innermost(frames, "/"));
    }

    private static String innermost(List<String> frames, String part) {
        return frames.stream()
                .filter(frame -> frame.contains(part) && !frame.startsWith("/"))
                .reduce((outer, inner) -> inner)
                .orElse("(none)");
    }

    private static String section(String title, List<String> stacks, Function<List<String>, String> key) {
        Map<String, Long> samples = new TreeMap<>();
        for (String line : stacks) {
            int space = line.lastIndexOf(' ');
            List<String> frames = List.of(line.substring(0, space).split(";"));
            samples.merge(key.apply(frames), Long.parseLong(line.substring(space + 1)), Long::sum);
        }
        long all = samples.values().stream().mapToLong(Long::longValue).sum();
        return samples.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(ROWS)
                .map(entry ->
                        String.format(Locale.ROOT, "%5.1f %% %s\n", 100.0 * entry.getValue() / all, entry.getKey()))
                .collect(Collectors.joining("", "\n%d samples by %s\n".formatted(all, title), ""));
    }
}
