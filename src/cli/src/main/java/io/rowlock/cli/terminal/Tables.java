package io.rowlock.cli.terminal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats rows as aligned text. */
final class Tables {

    private static final String GAP = "  ";

    private Tables() {}

    /** Returns a header and a line for each row. The first row names the columns. */
    static String table(List<Row> rows) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(rows.get(0).fields().keySet().stream().map(Tables::heading).toList());
        rows.forEach(row ->
                lines.add(row.fields().values().stream().map(Tables::cell).toList()));
        return align(lines);
    }

    /** Returns a line for each plain field, followed by a table for each list of rows. Omits empty lists. */
    static String details(Row row) {
        List<List<String>> lines = new ArrayList<>();
        StringBuilder tables = new StringBuilder();
        row.fields().forEach((name, value) -> {
            if (!(value instanceof Collection<?> values)) {
                lines.add(List.of(heading(name), cell(value)));
            } else if (!values.isEmpty()) {
                tables.append('\n')
                        .append(table(values.stream().map(Row.class::cast).toList()));
            }
        });
        return align(lines) + tables;
    }

    private static String heading(String name) {
        return name.replaceAll("([A-Z])", "-$1").toUpperCase(Locale.ROOT);
    }

    private static String cell(@Nullable Object value) {
        String text = value instanceof Collection<?> values
                ? values.stream().map(String::valueOf).collect(Collectors.joining(","))
                : Objects.toString(value, "");
        return text.isEmpty() ? "-" : Escapes.visible(text);
    }

    private static String align(List<List<String>> lines) {
        Map<Integer, Integer> widths = new HashMap<>();
        for (List<String> line : lines) {
            for (int column = 0; column < line.size(); column++) {
                widths.merge(column, width(line.get(column)), Math::max);
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            for (int column = 0; column < line.size() - 1; column++) {
                String cell = line.get(column);
                text.append(cell)
                        .append(" ".repeat(widths.getOrDefault(column, 0) - width(cell)))
                        .append(GAP);
            }
            text.append(line.get(line.size() - 1)).append('\n');
        }
        return text.toString();
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
