package io.rowlock.schema.json;

import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import io.rowlock.schema.common.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Matches property names and strings against the patterns of a schema, in linear time. */
final class PropertyPatterns {
    private static final int STATES_PER_STEP = 100;

    /** Flags and Unicode classes make even a short pattern slow to compile. */
    private static final int STEPS_FOR_UNICODE_TABLES = 5_000;

    private final Budget budget;
    private final Map<String, Optional<UserPattern>> compiled = new HashMap<>();

    PropertyPatterns(Budget budget) {
        this.budget = budget;
    }

    /** Returns nothing if the pattern exceeds a limit, or needs backtracking as a lookahead does. */
    Optional<Boolean> matches(String pattern, String name) {
        budget.spend(1);
        return compiled.computeIfAbsent(pattern, this::compile).map(expression -> {
            budget.spend((long) expression.states() * name.length() / STATES_PER_STEP);
            return expression.isFoundIn(name);
        });
    }

    private Optional<UserPattern> compile(String pattern) {
        boolean usesTables =
                pattern.replace("(?:", "").contains("(?") || pattern.contains("\\p") || pattern.contains("\\P");
        budget.spend(pattern.length() + (usesTables ? STEPS_FOR_UNICODE_TABLES : 0L));
        try {
            UserPattern expression = UserPattern.compile(pattern);
            budget.spend(expression.states());
            return Optional.of(expression);
        } catch (RejectedPatternException e) {
            return Optional.empty();
        }
    }
}
