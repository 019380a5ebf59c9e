package io.rowlock.systemtest;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics scraped from {@code /q/metrics} of some nodes, by the names under which Prometheus stores them. */
public final class Scraped {
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:]+[a-zA-Z0-9_:]*)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("([a-zA-Z_]\\w*)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    private final Map<String, Set<String>> labels = new LinkedHashMap<>();
    private final Map<String, Double> sums = new LinkedHashMap<>();
    private final Map<String, String> types = new LinkedHashMap<>();

    /** Adds the metrics of one node. */
    public void add(String text) {
        for (String line : text.split("\n")) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                types.put(words[2], words[3]);
            } else if (!line.startsWith("#")) {
                Matcher sample = SAMPLE.matcher(line);
                if (!sample.matches()) {
                    throw new AssertionError("no sample: " + line);
                }
                add(sample.group(1), sample.group(2), Double.parseDouble(sample.group(3)));
            }
        }
    }

    private void add(String name, String labelText, double value) {
        Set<String> names = labels.computeIfAbsent(name, any -> new LinkedHashSet<>());
        sums.merge(name, value, Double::sum);
        if (labelText != null) {
            Matcher label = LABEL.matcher(labelText);
            while (label.find()) {
                names.add(label.group(1));
                sums.merge(name + "{" + label.group(1) + "=" + label.group(2) + "}", value, Double::sum);
            }
        }
    }

    /** The names of all that have a value. */
    public Set<String> names() {
        return new TreeSet<>(labels.keySet());
    }

    /** The labels with which it came. */
    public Set<String> labels(String name) {
        return labels.getOrDefault(name, Set.of());
    }

    /** The type of each family, including one that has no value: {@code counter}, {@code gauge}, {@code histogram}. */
    public Map<String, String> types() {
        return types;
    }

    /** All values together, of all nodes; {@code name} or {@code name{label=value}}. 0 if there are none. */
    public double sum(String series) {
        return sums.getOrDefault(series, 0.0);
    }
}
