package io.rowlock.node.command.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.cli.terminal.Escapes;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of a statement. It stays in UTF-8, and a row is decoded only while it is printed. */
final class SqlResult {

    static final int BYTES_MAX = 64 << 20;
    static final String TOO_LARGE = "The result is larger than 64 MiB: select less.";

    private static final int ROWS_MAX = 100_000;
    private static final int VALUES_MAX = 30_000_000;
    private static final Set<String> NUMBERS =
            Set.of("int2", "int4", "int8", "serial", "bigserial", "numeric", "float4", "float8");

    private final Output output;
    private final List<String> names = new ArrayList<>();
    private final List<String> types = new ArrayList<>();
    private final List<PackedRow> rows = new ArrayList<>();
    private final int rowsMax;

    SqlResult(ResultSetMetaData columns, Output output) throws SQLException {
        this.output = output;
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            String name =
                    output.isJson() ? columns.getColumnLabel(column) : Escapes.visible(columns.getColumnLabel(column));
            while (names.contains(name)) {
                name += "_" + column;
            }
            names.add(name);
            types.add(columns.getColumnTypeName(column));
        }
        rowsMax = Math.min(ROWS_MAX, VALUES_MAX / Math.max(1, names.size()));
    }

    /**
     * Also reads the rows beyond the limit, because a query calls its functions only for the rows that are read.
     *
     * @return false if it has stopped at {@link #BYTES_MAX}
     */
    boolean read(ResultSet result) throws SQLException {
        long bytes = 0;
        while (bytes <= BYTES_MAX && result.next()) {
            List<byte @Nullable []> values = new ArrayList<>();
            for (int column = 0; column < types.size(); column++) {
                byte[] text = text(result, column);
                bytes += text == null ? 0 : text.length;
                values.add(text);
            }
            if (rows.size() <= rowsMax) {
                rows.add(new PackedRow(values));
            }
        }
        return bytes <= BYTES_MAX;
    }

    /** For every type but {@code bytea}, the driver's bytes are PostgreSQL's text. */
    private byte @Nullable [] text(ResultSet result, int column) throws SQLException {
        if (!types.get(column).equals("bytea")) {
            return result.getBytes(column + 1);
        }
        String text = result.getString(column + 1);
        return text == null ? null : text.getBytes(UTF_8);
    }

    void print() throws SQLException {
        if (types.stream().allMatch("void"::equals)) {
            return;
        }
        if (rows.size() > rowsMax) {
            throw new SQLException("The statement has run, but its result has more than " + rowsMax + " rows of "
                    + Output.count(names.size(), "column") + ": add a LIMIT.");
        }
        List<Row> decoded = new AbstractList<>() {
            @Override
            public Row get(int index) {
                return decode(rows.get(index));
            }

            @Override
            public int size() {
                return rows.size();
            }
        };
        output.table(decoded, "No rows.");
    }

    private Row decode(PackedRow packed) {
        List<byte @Nullable []> values = packed.values();
        Row row = new Row();
        for (int column = 0; column < names.size(); column++) {
            byte[] text = values.get(column);
            row.with(names.get(column), text == null ? null : value(types.get(column), text));
        }
        return row;
    }

    private Object value(String type, byte[] text) {
        if (type.equals("bool")) {
            return text[0] == 't';
        }
        // NaN and Infinity are not numbers in JSON.
        return output.isJson() && NUMBERS.contains(type) && Character.isDigit(text[text.length - 1])
                ? new BigDecimal(new String(text, UTF_8))
                : text;
    }
}
