package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.settings.SettingText;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes surrounding blanks, quotes and a trailing {@code # remark} from values, and expands {@code ~} in paths. Applies to
 * Rowlock's and Quarkus' settings from every source, before {@code ${...}} is expanded. Secrets and free text stay as written.
 */
@Priority(Priorities.LIBRARY + 100)
public final class ValueCleanup implements ConfigSourceInterceptor {

    private static final long serialVersionUID = 1L;

    private static final Pattern QUOTED = Pattern.compile(
            "[" + ValueParser.QUOTES + "]([^\"\u201c\u201d]*?)[" + ValueParser.QUOTES + "](?:\\h*#.*)?");
    private static final Pattern REMARK = Pattern.compile("\\h#|^#\\h");
    private static final Pattern FREE_TEXT = Pattern.compile("(?i)(format|pattern|sql|options|value|matches)$");
    private static final Pattern PATH = Pattern.compile("(path|files?|dir|directory|locations|ssl(root)?cert|sslkey)$");

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue found = context.proceed(name);
        if (found == null || found.getValue() == null || found.isDefault()) {
            return found;
        }
        String key = KnownKeys.withoutProfile(name);
        // DataDirectory needs the value as written.
        if (!KnownKeys.isRowlockOrQuarkus(key)
                || key.equals(NodeKeys.DATA_DIR.name())
                || SettingText.isSecret(key)
                || isFreeText(key)) {
            return found;
        }
        String value = clean(found.getValue());
        return found.withValue(PATH.matcher(key).find() ? expandHome(value) : value);
    }

    static boolean isFreeText(String key) {
        return FREE_TEXT.matcher(key).find();
    }

    /** Whether a value has a password in it, as a JDBC URL may. */
    static boolean containsPassword(String value) {
        return value.contains("password=");
    }

    static String clean(String written) {
        String value = SettingText.strip(written);
        Matcher quoted = QUOTED.matcher(value);
        if (quoted.matches()) {
            return quoted.group(1);
        }
        Matcher remark = REMARK.matcher(value);
        if (remark.find() && !containsPassword(value.substring(0, remark.start()))) {
            return SettingText.strip(value.substring(0, remark.start()));
        }
        return containsPassword(value) ? written : value;
    }

    /** Whether a value that is taken as written has blanks, quotes or a remark that other values would lose. */
    static boolean looksDecorated(String value) {
        return !SettingText.strip(value).equals(value)
                || QUOTED.matcher(value).matches()
                || REMARK.matcher(value).find();
    }

    static String expandHome(String path) {
        if (path.equals("~") || path.startsWith("~/") || path.startsWith("~\\")) {
            return Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"))
                    + path.substring(1);
        }
        return path;
    }
}
