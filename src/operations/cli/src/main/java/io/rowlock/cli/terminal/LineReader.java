package io.rowlock.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.CommandException;
import io.rowlock.ports.settings.TextFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines of bytes. It drops a byte order mark and the CR of a CRLF, and needs no final newline. A CR alone ends a line
 * only in text that has no LF. Input that starts with the mark of UTF-16 is converted to UTF-8.
 */
public final class LineReader {

    /** Above the largest record of a producer, even in JSON's longest escapes. */
    static final int LINE_BYTES_MAX = 8 << 20;

    private static final int BLOCK_CHARS = 64 << 10;
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";

    private final BufferedInputStream in;
    private final Consumer<String> warnings;
    private @Nullable Reader reader;

    /** If false, the reader returns each byte as one character. */
    private boolean isUtf16;

    /** Text that is read, but not returned yet. */
    private CharBuffer unread = CharBuffer.allocate(BLOCK_CHARS).limit(0);

    private boolean endsLinesWithCr;
    private boolean warned;
    private long number;

    public LineReader(InputStream in, Consumer<String> warnings) {
        this.in = new BufferedInputStream(in);
        this.warnings = warnings;
    }

    /** Returns the number of the last line read, starting at 1. */
    public long number() {
        return number;
    }

    /** For a caller that rejects a line that is not UTF-8. */
    public void omitEncodingWarning() {
        warned = true;
    }

    /** Whether {@link #next} has a line without waiting for input. */
    public boolean hasBufferedLine() {
        for (int i = unread.limit() - 1; i >= unread.position(); i--) {
            if (unread.get(i) == '\n') {
                return true;
            }
        }
        return false;
    }

    /** Returns null at the end of the input. */
    public byte @Nullable [] next() {
        try {
            if (reader == null) {
                reader = open();
            }
            number++;
            String line = readLine(reader);
            return line == null ? null : encode(trim(line));
        } catch (CharacterCodingException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE, "The input starts as UTF-16, but is not: save it as UTF-8.", e);
        } catch (IOException e) {
            throw new CommandException(CommandException.Reason.USAGE, "Cannot read the input: " + e.getMessage(), e);
        }
    }

    /** Waits for a second byte only after half of a mark, so that a slow writer's first line is not held back. */
    private Reader open() throws IOException {
        in.mark(2);
        int first = in.read();
        isUtf16 = first >= 0xfe && TextFiles.hasUtf16Mark(new byte[] {(byte) first, (byte) in.read()});
        in.reset();
        return new InputStreamReader(in, (isUtf16 ? UTF_16 : ISO_8859_1).newDecoder());
    }

    private @Nullable String readLine(Reader source) throws IOException {
        StringBuilder line = new StringBuilder();
        char otherEnd = endsLinesWithCr ? '\r' : '\n';
        while (line.length() <= LINE_BYTES_MAX && (unread.hasRemaining() || fill(source))) {
            char[] text = unread.array();
            int start = unread.position();
            int end = start;
            while (end < unread.limit() && text[end] != '\n' && text[end] != otherEnd) {
                end++;
            }
            line.append(new String(text, start, end - start));
            boolean isWhole = end < unread.limit() && line.length() <= LINE_BYTES_MAX;
            unread.position(isWhole ? end + 1 : end);
            if (isWhole) {
                return line.toString();
            }
        }
        if (number == 1 && !endsLinesWithCr && line.indexOf("\r") >= 0 && isText(line)) {
            endsLinesWithCr = true;
            unread = CharBuffer.wrap(line.append(unread).toString().toCharArray());
            return readLine(source);
        }
        if (line.length() > LINE_BYTES_MAX) {
            throw CommandException.usage(
                    "Line " + number + " is longer than 8 MiB: check that the input has one entry per line.");
        }
        return line.isEmpty() ? null : line.toString();
    }

    private static boolean isText(CharSequence line) {
        return line.chars().allMatch(c -> c >= ' ' || c == '\t' || c == '\r');
    }

    private boolean fill(Reader source) throws IOException {
        int count = source.read(unread.clear());
        unread.flip();
        return count > 0;
    }

    private String trim(String line) {
        return line.substring(
                number == 1 && line.startsWith(UTF_8_MARK) ? UTF_8_MARK.length() : 0,
                line.length() - (line.endsWith("\r") ? 1 : 0));
    }

    private byte[] encode(String line) {
        if (isUtf16) {
            // The mark of UTF-32 starts like that of UTF-16.
            if (number == 1 && line.startsWith("\0")) {
                throw CommandException.usage("The input is in UTF-32: save it as UTF-8.");
            }
            return line.getBytes(UTF_8);
        }
        byte[] bytes = line.getBytes(ISO_8859_1);
        if (!warned && !Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes)) {
            warned = true;
            warnings.accept("Line " + number + " is not UTF-8, and its bytes are used unchanged. If the input is text,"
                    + " convert it first, for example with iconv -f windows-1252 -t utf-8.");
        }
        return bytes;
    }
}
