package io.rowlock.cli.terminal;

import io.rowlock.admin.result.Result;
import java.util.List;
import java.util.function.Function;

/** Prints the result of a command, as text or as one JSON value. */
public final class Output {

    private final Terminal terminal;
    private final boolean json;

    public Output(Terminal terminal, boolean json) {
        this.terminal = terminal;
        this.json = json;
    }

    public boolean isJson() {
        return json;
    }

    /** @param ifEmpty goes to standard error, so that scripts count no line for an empty table */
    public void table(List<Row> rows, String ifEmpty) {
        if (json) {
            printJson(rows);
        } else if (rows.isEmpty()) {
            terminal.note(ifEmpty);
        } else {
            Tables.table(rows, terminal::print);
        }
        terminal.flush();
    }

    /** Prints results as the HTTP API returns them, or as a table with these columns. */
    public <T extends Result> void table(List<T> results, Function<T, Row> columns, String ifEmpty) {
        if (json) {
            printJson(results);
        } else {
            table(results.stream().map(columns).toList(), ifEmpty);
        }
    }

    /** @param results a {@link Result}, or a row of them. The text is a view of the same facts */
    public void details(Object results, Row text) {
        if (json) {
            printJson(results);
        } else {
            details(text);
        }
    }

    /** Prints one object. Its collections must hold rows. */
    public void details(Row row) {
        if (json) {
            row.printJson(terminal);
        } else {
            Tables.details(row, terminal::print);
        }
        terminal.flush();
    }

    /** Reports a change: as the sentence in text, and as the row in JSON. */
    public void done(Row row, String sentence) {
        if (json) {
            row.printJson(terminal);
        } else {
            terminal.print(Escapes.visible(sentence) + "\n");
        }
        terminal.flush();
    }

    private void printJson(Object value) {
        Row.json(value, terminal::print);
        terminal.print("\n");
        terminal.flush();
    }

    /** Returns "1 record" or "2 records". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
