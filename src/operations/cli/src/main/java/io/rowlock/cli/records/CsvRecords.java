package io.rowlock.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.rowlock.cli.terminal.LineReader;
import io.rowlock.client.OutgoingRecord;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads each row of a CSV file as a JSON object, whose fields have the names in the first row. Cells stay text, as in 007. */
final class CsvRecords implements RecordSource {
    private static final int ROW_CHARS_MAX = 8 << 20;

    /** Spreadsheets write a semicolon where numbers have a decimal comma. The first row shows which separator a file has. */
    private static final Pattern FIRST_SEPARATOR = Pattern.compile("(?:\"[^\"]*+\"|[^,;\t\"]++)*+([,;\t])");

    /** Excel's optional first line. */
    private static final Pattern DECLARED_SEPARATOR = Pattern.compile("\"?sep=(.)\"?\n");

    private static final String HEADER_ADVICE =
            "Remove a title above the columns' names, name the column, or quote the cell that contains a separator";

    private final JsonProvider json = JsonProvider.provider();
    private final LineReader lines;
    private final String topic;
    private final CsvFactory csv = new CsvFactory();
    private final CsvSchema schema;
    private final List<String> columns;
    private final int keyIndex;
    private final boolean hasSeparator;

    /** Lines that a stray quote has joined can be several rows. */
    private final Deque<List<String>> parsed = new ArrayDeque<>();

    private long firstLine;

    /** @throws IllegalArgumentException if the first row is unusable, or lacks the key's column */
    CsvRecords(LineReader lines, String topic, @Nullable String keyColumn) {
        this.lines = lines;
        this.topic = topic;
        lines.omitEncodingWarning();
        String text = Objects.requireNonNullElse(nextText(), "");
        Matcher declared = DECLARED_SEPARATOR.matcher(text);
        Matcher first = FIRST_SEPARATOR.matcher(text);
        String separator = declared.matches() ? declared.group(1) : first.lookingAt() ? first.group(1) : ",";
        hasSeparator = declared.matches() || first.lookingAt();
        schema = CsvSchema.emptySchema().withColumnSeparator(separator.charAt(0));
        if (!declared.matches()) {
            parse(text);
        }
        List<String> header = nextRow();
        if (header == null) {
            throw new IllegalArgumentException("the file is empty, but its first row must name the columns");
        }
        columns = header.stream().map(String::strip).toList();
        Set<String> seen = new HashSet<>();
        for (String name : columns) {
            if (!name.isEmpty() && !seen.add(name)) {
                throw new IllegalArgumentException("two columns have the name " + name);
            }
        }
        keyIndex = keyColumn == null ? -1 : columns.indexOf(keyColumn);
        if (keyColumn != null && keyIndex < 0) {
            throw new IllegalArgumentException(
                    "it has no column " + keyColumn + ". Pass --key-column with one of " + String.join(", ", columns));
        }
    }

    @Override
    public @Nullable OutgoingRecord next() {
        List<String> cells = nextRow();
        if (cells == null) {
            return null;
        }
        JsonObjectBuilder value = json.createObjectBuilder();
        for (int i = 0; i < Math.max(cells.size(), columns.size()); i++) {
            if (!cell(columns, i).isEmpty()) {
                value.add(columns.get(i), cell(cells, i));
            } else if (!cell(cells, i).isEmpty()) {
                throw new IllegalArgumentException(
                        "its cell " + (i + 1) + " has a value, but the first row has no name there. " + HEADER_ADVICE);
            }
        }
        String key = keyIndex < 0 ? "" : cell(cells, keyIndex);
        return OutgoingRecord.of(
                topic,
                key.isEmpty() ? null : key.getBytes(UTF_8),
                value.build().toString().getBytes(UTF_8));
    }

    /** A spreadsheet may omit the empty cells at the end of a row. */
    private static String cell(List<String> row, int index) {
        return index < row.size() ? row.get(index) : "";
    }

    private @Nullable List<String> nextRow() {
        for (String text; parsed.isEmpty() && (text = nextText()) != null; ) {
            if (!hasSeparator && FIRST_SEPARATOR.matcher(text).lookingAt()) {
                throw new IllegalArgumentException("it has several cells, but the first row has one. " + HEADER_ADVICE);
            }
            parse(text);
        }
        return parsed.poll();
    }

    /** Skips the rows without any value. */
    private void parse(String text) {
        try (CsvParser parser = csv.createParser(text)) {
            parser.setSchema(schema);
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> cells = new ArrayList<>();
                while (parser.nextToken() == JsonToken.VALUE_STRING) {
                    cells.add(parser.getText());
                }
                if (!cells.stream().allMatch(String::isBlank)) {
                    parsed.add(cells);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the row from line " + firstLine + " is not CSV. Check its quotes", e);
        }
    }

    /** Reads lines until their quotes are closed. A parser of the whole input would read ahead, and so blame the wrong line. */
    private @Nullable String nextText() {
        StringBuilder text = new StringBuilder();
        long quotes = 0;
        for (byte[] bytes; (text.isEmpty() || quotes % 2 != 0) && (bytes = lines.next()) != null; ) {
            String line = decode(bytes);
            if (text.isEmpty() && line.isBlank()) {
                continue;
            }
            firstLine = text.isEmpty() ? lines.number() : firstLine;
            quotes += line.chars().filter(each -> each == '"').count();
            if (text.append(line).append('\n').length() > ROW_CHARS_MAX) {
                throw new IllegalArgumentException(
                        "the row from line " + firstLine + " is longer than 8 MiB. Check its quotes");
            }
        }
        return text.isEmpty() ? null : text.toString();
    }

    private static String decode(byte[] line) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it is not UTF-8. Save the file as CSV UTF-8", e);
        }
    }
}
