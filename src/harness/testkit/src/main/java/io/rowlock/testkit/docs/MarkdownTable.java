package io.rowlock.testkit.docs;

/** Rows of a table in Markdown. */
public final class MarkdownTable {
    private final StringBuilder text = new StringBuilder();

    public MarkdownTable(String... columns) {
        row(columns);
        text.append("| --- ".repeat(columns.length)).append("|\n");
    }

    public MarkdownTable row(String... cells) {
        for (String cell : cells) {
            text.append("| ")
                    .append(cell.replace("|", "\\|").replace('\n', ' '))
                    .append(' ');
        }
        text.append("|\n");
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
