package io.rowlock.cli.terminal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes rows as aligned text. It reads them twice, first for the widths, and never holds the whole text. */
final class Tables {

    private static final int GAP = 2;

    private Tables() {}

    /** Writes a header and a line for each row. The first row names the columns. */
    static void table(List<Row> rows, Consumer<String> out) {
        List<String> header =
                rows.get(0).fields().keySet().stream().map(Tables::heading).toList();
        Map<Integer, Integer> widths = new HashMap<>();
        measure(header, widths);
        rows.forEach(row -> measure(row.fields().values(), widths));
        line(header, widths, out);
        rows.forEach(row -> line(row.fields().values(), widths, out));
    }

    /** Writes a line for each plain field, followed by a table for each list of rows. Omits empty lists. */
    static void details(Row row, Consumer<String> out) {
        List<List<Object>> lines = new ArrayList<>();
        List<List<Row>> tables = new ArrayList<>();
        row.fields().forEach((name, value) -> {
            if (!(value instanceof Collection<?> values)) {
                lines.add(List.of(heading(name), text(value)));
            } else if (!values.isEmpty()) {
                tables.add(values.stream().map(Row.class::cast).toList());
            }
        });
        Map<Integer, Integer> widths = new HashMap<>();
        lines.forEach(cells -> measure(cells, widths));
        lines.forEach(cells -> line(cells, widths, out));
        for (List<Row> rows : tables) {
            out.accept("\n");
            table(rows, out);
        }
    }

    private static String heading(String name) {
        return name.replaceAll("([A-Z])", "-$1").toUpperCase(Locale.ROOT);
    }

    private static void measure(Collection<?> cells, Map<Integer, Integer> widths) {
        int column = 0;
        for (Object value : cells) {
            widths.merge(column++, cell(value, piece -> {}), Math::max);
        }
    }

    private static void line(Collection<?> cells, Map<Integer, Integer> widths, Consumer<String> out) {
        int column = 0;
        int padding = 0;
        for (Object value : cells) {
            for (; padding > 0; padding -= TextPieces.LENGTH) {
                out.accept(" ".repeat(Math.min(padding, TextPieces.LENGTH)));
            }
            padding = widths.getOrDefault(column++, 0) - cell(value, out) + GAP;
        }
        out.accept("\n");
    }

    /** Writes a value, and returns its width. */
    private static int cell(@Nullable Object value, Consumer<String> out) {
        int[] width = {0};
        TextPieces.forEach(text(value), piece -> {
            String visible = Escapes.visible(piece);
            width[0] += visible.codePointCount(0, visible.length());
            out.accept(visible);
        });
        return width[0] == 0 ? cell("-", out) : width[0];
    }

    /** Quotes a text with an outer space, which would look like the padding. */
    private static Object text(@Nullable Object value) {
        if (value instanceof String text && (text.startsWith(" ") || text.endsWith(" "))) {
            return "'" + text + "'";
        }
        return value instanceof Collection<?> values
                ? values.stream().map(String::valueOf).collect(Collectors.joining(","))
                : Objects.requireNonNullElse(value, "");
    }
}
