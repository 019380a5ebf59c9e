package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits lines of SQL into statements. A semicolon ends one, unless it is in quotes, a comment, parentheses or the {@code BEGIN ATOMIC}
 * body of a function.
 */
final class StatementSplitter {

    static final int STATEMENT_CHARS_MAX = 16 << 20;

    private static final Pattern WORD = Pattern.compile("[A-Za-z_\\P{ASCII}][\\w$\\P{ASCII}]*+");
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[A-Za-z_\\P{ASCII}][\\w\\P{ASCII}]*+)?\\$");

    /**
     * A statement without its semicolon, and without the comments before it.
     *
     * @param line the number of its first line
     */
    record Sql(String text, long line) {}

    private final StringBuilder text = new StringBuilder();
    private long lines;
    private long firstLine;
    private @Nullable String closingQuote;
    private boolean backslashEscapes;
    private int comments;
    private int parentheses;
    private int blocks;
    private String lastWord = "";

    /** Returns the statements that end in this line. */
    List<Sql> add(String line) {
        lines++;
        List<Sql> complete = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            boolean isCode = closingQuote == null && comments == 0;
            if (isCode && line.charAt(at) == ';' && parentheses == 0 && blocks == 0) {
                complete.addAll(finish());
                at++;
                continue;
            }
            boolean isBlank = comments > 0
                    || (isCode
                            && (Character.isWhitespace(line.charAt(at))
                                    || line.startsWith("--", at)
                                    || line.startsWith("/*", at)));
            int end = isCode ? endOfToken(line, at) : endOfQuoted(line, at);
            if (text.isEmpty()) {
                firstLine = lines;
            }
            if (!isBlank || !text.isEmpty()) {
                text.append(line, at, end);
            }
            at = end;
        }
        if (!text.isEmpty()) {
            text.append('\n');
        }
        if (text.length() > STATEMENT_CHARS_MAX) {
            throw CommandException.usage(
                    "The statement in line " + firstLine + " is longer than 16 MiB: check that its quotes are closed.");
        }
        return complete;
    }

    /** Returns the last statement, if it lacks a semicolon. */
    List<Sql> end() {
        if (comments > 0) {
            throw CommandException.usage("The input ends in a comment: close it with */.");
        }
        return finish();
    }

    boolean isBetweenStatements() {
        return text.isEmpty() && comments == 0;
    }

    private List<Sql> finish() {
        List<Sql> statement = text.isEmpty() ? List.of() : List.of(new Sql(text.toString(), firstLine));
        text.setLength(0);
        text.trimToSize();
        lastWord = "";
        return statement;
    }

    private int endOfQuoted(String line, int at) {
        if (closingQuote == null) {
            int change = line.startsWith("/*", at) ? 1 : line.startsWith("*/", at) ? -1 : 0;
            comments += change;
            return at + (change == 0 ? 1 : 2);
        }
        if (backslashEscapes && (line.charAt(at) == '\\' || line.startsWith("''", at))) {
            return Math.min(at + 2, line.length());
        }
        if (!line.startsWith(closingQuote, at)) {
            return at + 1;
        }
        int end = at + closingQuote.length();
        closingQuote = null;
        backslashEscapes = false;
        return end;
    }

    private int endOfToken(String line, int at) {
        if (line.startsWith("--", at)) {
            return line.length();
        }
        if (line.startsWith("/*", at)) {
            comments = 1;
            return at + 2;
        }
        if (line.regionMatches(true, at, "e'", 0, 2)) {
            closingQuote = "'";
            backslashEscapes = true;
            return at + 2;
        }
        char first = line.charAt(at);
        Matcher token = (first == '$' ? DOLLAR_QUOTE : WORD).matcher(line).region(at, line.length());
        if (token.lookingAt()) {
            if (first == '$') {
                closingQuote = token.group();
            } else {
                countBlocks(token.group().toLowerCase(Locale.ROOT));
            }
            return token.end();
        }
        if (first == '\'' || first == '"') {
            closingQuote = String.valueOf(first);
        } else if (first == '(' || first == ')') {
            parentheses = Math.max(0, parentheses + (first == '(' ? 1 : -1));
        }
        return at + 1;
    }

    private void countBlocks(String word) {
        if ((word.equals("atomic") && lastWord.equals("begin")) || (blocks > 0 && word.equals("case"))) {
            blocks++;
        } else if (blocks > 0 && word.equals("end")) {
            blocks--;
        }
        lastWord = word;
    }
}
