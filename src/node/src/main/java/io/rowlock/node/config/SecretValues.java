package io.rowlock.node.config;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes secrets as they are written, where SmallRye would read {@code $$} and {@code \$} as one dollar sign. Only a reference to a
 * variable that is set is still replaced. A secret that is nothing but one {@code ${...}} remains an expression, so that a misspelt
 * variable stops the start and does not become the password.
 */
@Priority(Priorities.LIBRARY + 400)
public final class SecretValues implements ConfigSourceInterceptor {

    private static final long serialVersionUID = 1L;

    private static final Pattern REFERENCE = Pattern.compile("(?<![$\\\\])\\$\\{([\\w.-]+)(?::(?!:)[^{}]*)?}");
    private static final Pattern EXPRESSION = Pattern.compile("(?s)\\$\\{.*}");
    private static final int DEPTH_MAX = 4;
    private static final ThreadLocal<Boolean> BYPASSED = ThreadLocal.withInitial(() -> false);

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        String key = KnownKeys.withoutProfile(name);
        if (!KnownKeys.isRowlockOrQuarkus(key)
                || !ValueCleanup.isSecret(key)
                || !Expressions.isEnabled()
                || BYPASSED.get()) {
            return context.proceed(name);
        }
        ConfigValue written = Expressions.withoutExpansion(() -> context.proceed(name));
        String literal = literal(name, context::proceed);
        return literal == null ? context.proceed(name) : written.withValue(literal);
    }

    /** Returns a setting's value with its dollar signs as written, or null if it is unset or only SmallRye can evaluate it. */
    static @Nullable String literal(String name, Function<String, @Nullable ConfigValue> lookup) {
        String written = written(name, lookup);
        if (written == null) {
            return null;
        }
        String literal = withReferences(written, lookup, DEPTH_MAX);
        return literal.equals(written) && EXPRESSION.matcher(written).matches() ? null : literal;
    }

    /** Reads settings with SmallRye's escapes, also in secrets. */
    static <T> T withEscapes(Supplier<T> reading) {
        BYPASSED.set(true);
        try {
            return reading.get();
        } finally {
            BYPASSED.remove();
        }
    }

    private static String withReferences(String text, Function<String, @Nullable ConfigValue> lookup, int depth) {
        Function<MatchResult, String> replacement = reference -> {
            String value = written(reference.group(1), lookup);
            return Matcher.quoteReplacement(
                    value == null ? reference.group() : withReferences(value, lookup, depth - 1));
        };
        return depth == 0 ? text : REFERENCE.matcher(text).replaceAll(replacement);
    }

    private static @Nullable String written(String name, Function<String, @Nullable ConfigValue> lookup) {
        ConfigValue found = Expressions.withoutExpansion(() -> lookup.apply(name));
        return found == null ? null : found.getValue();
    }
}
