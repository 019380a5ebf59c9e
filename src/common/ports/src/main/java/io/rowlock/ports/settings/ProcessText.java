package io.rowlock.ports.settings;

/**
 * Checks arguments and variables. Java decodes them by the locale, and replaces the bytes that it cannot decode with U+FFFD. In the
 * locale {@code C}, that is every byte beyond ASCII. The launcher and the images therefore set {@code LC_ALL=C.UTF-8}.
 */
public final class ProcessText {

    /** Follows the name of a text that {@link #isDamaged}. */
    public static final String ADVICE =
            " has characters that cannot be decoded: write it in UTF-8, and set LC_ALL=C.UTF-8";

    private ProcessText() {}

    /** Whether Java may have failed to decode a part of the text. */
    public static boolean isDamaged(String text) {
        return text.indexOf('\ufffd') >= 0;
    }

    /** @throws InvalidConfigException if the text {@link #isDamaged}. The message has only the name, because the text may be a secret */
    public static void check(String name, String text) {
        if (isDamaged(text)) {
            throw new InvalidConfigException(name + ADVICE + ".");
        }
    }
}
