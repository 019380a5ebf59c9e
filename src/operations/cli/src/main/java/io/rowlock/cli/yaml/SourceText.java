package io.rowlock.cli.yaml;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.LineReader;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.ports.settings.TextFiles;
import java.nio.charset.CharacterCodingException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The text of a file, with LF line ends and without byte order marks. */
public record SourceText(String file, String text) {

    /** The parser's time grows with the square of a token's length. */
    static final int LINE_CHARS_MAX = 2 << 20;

    /** @param file a path, or {@code -} for standard input */
    public static SourceText read(Terminal terminal, String file, YamlBudget budget) {
        String name = file.equals(Terminal.STANDARD_INPUT) ? "<stdin>" : file;
        return terminal.read(file, lines -> read(name, lines, budget));
    }

    static SourceText read(String file, LineReader lines, YamlBudget budget) {
        StringBuilder text = new StringBuilder();
        Supplier<String> location = () -> file + ":" + lines.number();
        for (byte[] bytes = next(file, lines); bytes != null; bytes = next(file, lines)) {
            String line = decode(bytes, location);
            if (line.length() > LINE_CHARS_MAX) {
                throw CommandException.usage(
                        location.get() + ": The line has more than " + LINE_CHARS_MAX + " characters. Split it.");
            }
            budget.spend(line.length() + 1L, 0, location);
            text.append(line).append('\n');
        }
        return new SourceText(file, text.toString());
    }

    private static String decode(byte[] line, Supplier<String> location) {
        try {
            return TextFiles.decode(line);
        } catch (CharacterCodingException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE,
                    location.get() + ": The line is not UTF-8. Save the file as UTF-8.",
                    e);
        }
    }

    private static byte @Nullable [] next(String file, LineReader lines) {
        try {
            return lines.next();
        } catch (CommandException e) {
            throw new CommandException(e.reason(), file + ": " + e.getMessage(), e);
        }
    }
}
