package io.rowlock.node.config.files;

import io.rowlock.ports.settings.SettingText;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes secrets as they are written, where SmallRye would read {@code $$} and {@code \$} as one dollar sign. A reference is still
 * replaced if its variable is set, or if it has a default. A secret that is nothing but an unset {@code ${...}} remains an expression, so
 * that a misspelt variable stops the start and does not become the password.
 */
@Priority(Priorities.LIBRARY + 400)
public final class SecretValues implements ConfigSourceInterceptor {

    private static final long serialVersionUID = 1L;

    private static final Pattern REFERENCE = Pattern.compile("(?<![$\\\\])\\$\\{([\\w.-]+)(}|:(?!:))");
    private static final Pattern EXPRESSION = Pattern.compile("(?s)\\$\\{.*}");
    private static final int DEPTH_MAX = 4;

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        String key = KnownKeys.withoutProfile(name);
        if (!appliesTo(key) || !Expressions.isEnabled()) {
            return context.proceed(name);
        }
        ConfigValue written = Expressions.withoutExpansion(() -> context.proceed(name));
        String literal = literal(name, context::proceed);
        return literal == null ? context.proceed(name) : written.withValue(literal);
    }

    /** The name of a source or a listener in the middle of a key may have a word such as "token" too. */
    static boolean appliesTo(String key) {
        return KnownKeys.isRowlockOrQuarkus(key) && SettingText.isSecret(key.substring(key.lastIndexOf('.') + 1));
    }

    /** Returns a setting's value with its dollar signs as written, or null if it is unset or only SmallRye can evaluate it. */
    static @Nullable String literal(String name, Function<String, @Nullable ConfigValue> lookup) {
        String written = written(name, lookup);
        if (written == null) {
            return null;
        }
        String literal = withReferences(written, lookup, 0);
        boolean unresolved = EXPRESSION.matcher(literal).matches() && written.contains(literal);
        return unresolved ? null : literal;
    }

    /** @param depth 0 in the setting's own text. The value of a variable has no defaults, because it may be a generated password. */
    private static String withReferences(String text, Function<String, @Nullable ConfigValue> lookup, int depth) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int copied = 0;
        int next = 0;
        while (depth < DEPTH_MAX && reference.find(next)) {
            boolean hasDefault = reference.group(2).equals(":");
            int end = hasDefault ? endOfDefault(text, reference.end()) : reference.end();
            String value = written(reference.group(1), lookup);
            next = reference.end();
            if (end >= 0 && (value != null || (hasDefault && depth == 0))) {
                result.append(text, copied, reference.start())
                        .append(
                                value != null
                                        ? withReferences(value, lookup, depth + 1)
                                        : withReferences(text.substring(reference.end(), end - 1), lookup, depth));
                copied = end;
                next = end;
            }
        }
        return result.append(text, copied, text.length()).toString();
    }

    /** Returns the index after the closing brace, or -1. */
    private static int endOfDefault(String text, int start) {
        for (int i = start, open = 1; i < text.length(); i++) {
            if (text.startsWith("${", i)) {
                open++;
            } else if (text.charAt(i) == '}' && --open == 0) {
                return i + 1;
            }
        }
        return -1;
    }

    private static @Nullable String written(String name, Function<String, @Nullable ConfigValue> lookup) {
        ConfigValue found = Expressions.withoutExpansion(() -> lookup.apply(name));
        return found == null ? null : found.getValue();
    }
}
