package io.rowlock.ports.settings;

import java.util.regex.Pattern;

/** Rules for the keys and values of settings, whatever their source. */
public final class SettingText {

    private static final Pattern SECRET =
            Pattern.compile("(?i)password(?![-._]file$)|passphrase|secret|token|credential");

    private SettingText() {}

    public static boolean isSecret(String key) {
        return SECRET.matcher(key).find();
    }

    /** Like {@link String#strip}, but also removes non-breaking spaces, zero-width characters and byte order marks. */
    public static String strip(String text) {
        int end = text.length();
        while (end > 0 && isInvisible(text.charAt(end - 1))) {
            end--;
        }
        return stripLeading(text.substring(0, end));
    }

    private static String stripLeading(String text) {
        int start = 0;
        while (start < text.length() && isInvisible(text.charAt(start))) {
            start++;
        }
        return text.substring(start);
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }
}
