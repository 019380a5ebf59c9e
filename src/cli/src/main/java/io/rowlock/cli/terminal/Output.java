package io.rowlock.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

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
            print(Row.json(rows) + "\n");
        } else if (rows.isEmpty()) {
            terminal.note(ifEmpty);
        } else {
            print(Tables.table(rows));
        }
    }

    /** Prints one object. Its collections must hold rows. */
    public void details(Row row) {
        print(json ? row.toJson() + "\n" : Tables.details(row));
    }

    /** Reports a change: as the sentence in text, and as the row in JSON. */
    public void done(Row row, String sentence) {
        print((json ? row.toJson() : Escapes.visible(sentence)) + "\n");
    }

    /** Returns "1 record" or "2 records". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private void print(String text) {
        terminal.write(text.getBytes(UTF_8));
        terminal.flush();
    }
}
