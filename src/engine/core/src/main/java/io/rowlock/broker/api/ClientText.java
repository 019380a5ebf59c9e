package io.rowlock.broker.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.regex.Pattern;

/** Makes the texts that clients choose safe to keep and to show. */
public final class ClientText {

    public static final int MAX_TEXT_LENGTH = 255;
    private static final int KEPT_LENGTH = 200;
    private static final Pattern CONTROLS = Pattern.compile("\\p{javaISOControl}");

    private ClientText() {}

    /** Shortens a long text and replaces control characters. A changed text gets a hash, so that it stays distinct. */
    public static String printable(String text) {
        if (text.length() <= MAX_TEXT_LENGTH && text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        int end = Math.min(text.length(), KEPT_LENGTH);
        String start = text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end);
        return withoutControls(start) + "~" + UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    }

    public static String withoutControls(String text) {
        return CONTROLS.matcher(text).replaceAll(" ");
    }
}
