package io.rowlock.admin;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The syntax of sizes and durations, in the node's settings and in commands. */
public final class Units {

    private static final Pattern BYTES = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9}(?= ?[KMGT]))?) ?(?:([KMGT])I?)?B?");

    /** A capital M is no unit. It could mean a month, and a retention of one minute would delete the records. */
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}) ?(m|(?i:ms|s|min|h|d|w))");

    private static final String PREFIXES = "KMGT";

    private Units() {}

    /** Parses a size such as {@code 50MB} or {@code 1.5GiB}, or returns null. G, GB, Gi and GiB all mean 2^30 bytes. */
    public static @Nullable Long bytes(String text) {
        Matcher parts = BYTES.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            return null;
        }
        int power = parts.group(2) == null ? 0 : PREFIXES.indexOf(parts.group(2)) + 1;
        BigInteger bytes = new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(1L << (10 * power)))
                .setScale(0, RoundingMode.UP)
                .toBigInteger();
        return bytes.bitLength() < Long.SIZE ? bytes.longValue() : null;
    }

    /** Parses a positive number of bytes per second, such as {@code 50MB} or {@code 50MB/s}, or returns null. */
    public static @Nullable Long rate(String text) {
        Long bytes = bytes(text.strip().replaceFirst("(?i)/s$", ""));
        return bytes == null || bytes == 0 ? null : bytes;
    }

    /** Formats a size, as in {@code 1.5 GiB}. */
    public static String size(long bytes) {
        double value = (double) bytes;
        int power = 0;
        for (; value >= 1024 && power < PREFIXES.length(); power++) {
            value /= 1024;
        }
        return power == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %ciB", value, PREFIXES.charAt(power - 1));
    }

    /** Parses a duration such as {@code 500ms} or {@code 2h}. Returns null for anything else. */
    public static @Nullable Duration duration(String text) {
        Matcher parts = DURATION.matcher(text.strip());
        if (!parts.matches()) {
            return null;
        }
        long amount = Long.parseLong(parts.group(1));
        return switch (parts.group(2).toLowerCase(Locale.ROOT)) {
            case "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            case "m", "min" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            case "w" -> Duration.ofDays(7 * amount);
            default -> Duration.ofDays(amount);
        };
    }

    /** Converts a value such as {@code 7d} or {@code 1GiB} to the unit in the setting's name. Returns other values unchanged. */
    public static String settingValue(String name, String value) {
        if (value.chars().noneMatch(Character::isLetter)) {
            return value;
        }
        Duration duration = name.endsWith(".ms") ? duration(value) : null;
        if (duration != null) {
            return Long.toString(duration.toMillis());
        }
        Long bytes = name.endsWith(".bytes") ? bytes(value) : null;
        return bytes == null ? value : bytes.toString();
    }
}
