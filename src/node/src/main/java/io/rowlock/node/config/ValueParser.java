package io.rowlock.node.config;

import io.rowlock.admin.Units;
import io.rowlock.node.config.NodeKey.Parser;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.SettingText;
import io.rowlock.sql.DatabaseTls;
import io.rowlock.sql.PasswordFile;
import io.rowlock.store.database.DatabaseUrl;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses setting values. Its errors say what to write instead. */
public final class ValueParser {

    /** Straight and typographic quotes. */
    public static final String QUOTES = "\"'\u2018\u2019\u201c\u201d\u201e\u00ab\u00bb";

    static final Parser<String> TEXT = (key, value) -> value;
    static final Parser<Boolean> FLAG = (key, value) -> oneOf(Flag.class).parse(key, value) == Flag.TRUE;

    private static final Pattern RACK_MISTAKE = Pattern.compile("^[" + QUOTES + "]|\"$|\\$\\(|\\p{Cntrl}");

    private enum Flag {
        TRUE,
        FALSE
    }

    private ValueParser() {}

    static Parser<Integer> wholeNumber(int min, int max) {
        return (key, value) -> {
            try {
                int number = Integer.parseInt(value.strip());
                if (number >= min && number <= max) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // Falls through to the same error as a number out of range.
            }
            throw invalid(key, value, "a whole number from " + min + " to " + max);
        };
    }

    static Parser<Duration> duration(Duration min, Duration max) {
        return (key, value) -> {
            Duration duration = Units.duration(value);
            if (duration != null && duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0) {
                return duration;
            }
            throw invalid(
                    key,
                    value,
                    "a time such as 6s or 1500ms, from " + min.toSeconds() + "s to " + max.toSeconds() + "s");
        };
    }

    static Parser<Long> bytes() {
        return (key, value) -> {
            Long bytes = Units.bytes(value);
            if (bytes == null) {
                throw invalid(key, value, "a number of bytes such as 1G, 512M or 0");
            }
            return bytes;
        };
    }

    static Parser<Long> bytes(LongPredicate allowed, String instead) {
        return (key, value) -> {
            long bytes = bytes().parse(key, value);
            if (!allowed.test(bytes)) {
                throw invalid(key, value, instead);
            }
            return bytes;
        };
    }

    static <E extends Enum<E>> Parser<E> oneOf(Class<E> type) {
        return (key, value) -> {
            for (E constant : type.getEnumConstants()) {
                if (constant.name().equalsIgnoreCase(value.strip())) {
                    return constant;
                }
            }
            String names = Arrays.stream(type.getEnumConstants())
                    .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", "));
            throw invalid(key, value, "one of " + names);
        };
    }

    /** Kafka's protocol limits a string to 32,767 bytes. */
    static String rack(String key, String value) {
        String rack = value.strip();
        if (rack.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE) {
            throw new InvalidConfigException(key + " is longer than 32767 bytes: write a name such as eu-west-1a.");
        }
        if (RACK_MISTAKE.matcher(rack).find()) {
            throw invalid(key, rack, "a name such as eu-west-1a, without stray quotes, $(...) or control characters");
        }
        return rack;
    }

    static Path absoluteDirectory(String key, String value) {
        String expected = "the absolute path of a directory, such as /mnt/journal";
        try {
            Path path = Path.of(value.strip());
            if (path.isAbsolute() && value.strip().chars().noneMatch(Character::isISOControl)) {
                return path.normalize();
            }
        } catch (InvalidPathException e) {
            throw invalid(key, value, expected + " (" + e.getReason() + ")");
        }
        throw invalid(key, value, expected);
    }

    static PasswordFile passwordFile(String key, String value) {
        try {
            return new PasswordFile(Path.of(value));
        } catch (InvalidPathException e) {
            throw invalid(key, value, "the path of a file (" + e.getReason() + ")");
        }
    }

    static String databaseUrl(String key, String url) {
        if (!DatabaseUrl.isForPostgres(url)) {
            throw invalid(
                    key,
                    DatabaseUrl.withoutSecrets(url),
                    "a URL such as jdbc:postgresql://host:5432/rowlock, with the credentials in quarkus.datasource.username and"
                            + " quarkus.datasource.password, or leave it empty for the embedded PostgreSQL");
        }
        return withKnownTlsParameters(key, url);
    }

    static String withKnownTlsParameters(String key, String url) {
        DatabaseTls.misspelledParameter(url).ifPresent(problem -> {
            throw new InvalidConfigException(visible(key) + " has " + problem + ".");
        });
        return url;
    }

    public static InvalidConfigException invalid(String key, String value, String instead) {
        return new InvalidConfigException(key + " is '" + visible(value) + "': write " + instead + ".");
    }

    /** Replaces characters that are invisible or resemble ASCII punctuation by their code, as in {@code <U+00A0>}. */
    public static String visible(String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if ((c >= ' ' && c <= '~') || Character.isLetterOrDigit(c)) {
                shown.appendCodePoint(c);
            } else {
                shown.append(String.format(Locale.ROOT, "<U+%04X>", c));
            }
        });
        return shown.toString();
    }

    /** Ignores a line break at the end, which a key from a file has on some nodes only. The message does not quote the value. */
    static String secretKey(String key, String value) {
        String secret = SettingText.strip(value);
        if (secret.length() < 32 || secret.length() > 1_024) {
            throw new InvalidConfigException(key
                    + " is invalid: write 32 to 1,024 random characters, such as the output of openssl rand -hex 32.");
        }
        return secret;
    }
}
