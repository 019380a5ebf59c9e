package io.rowlock.ports.settings;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** The encoding of the files that users write: UTF-8, or UTF-16 if a byte order mark says so. */
public final class TextFiles {

    private TextFiles() {}

    public static boolean hasUtf16Mark(byte[] bytes) {
        char first = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return first == 0xfeff || first == 0xfffe;
    }

    /**
     * Returns the text without its byte order mark.
     *
     * @throws CharacterCodingException for any other encoding. UTF-32, and UTF-16 without a mark, decode to NUL characters
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        String text = (hasUtf16Mark(bytes) ? UTF_16 : UTF_8)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
        if (text.indexOf('\0') >= 0) {
            throw new CharacterCodingException();
        }
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
