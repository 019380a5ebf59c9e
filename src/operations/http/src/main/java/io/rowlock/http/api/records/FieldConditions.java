package io.rowlock.http.api.records;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@link FieldFilter}s that are joined by {@code &&} and {@code ||}, or by the words for them. {@code &&} binds more tightly. */
record FieldConditions(List<List<FieldFilter>> alternatives) {
    static final String SYNTAX = FieldFilter.SYNTAX + ". Join conditions with && or ||, without parentheses,"
            + " and put a value that contains an operator in double quotes";

    private static final Pattern OR = joiner("\\|\\|", "or");
    private static final Pattern AND = joiner("&&", "and");

    /** Matches outside of quotes. The word counts only before a condition, so that a value can be {@code black and white}. */
    private static Pattern joiner(String symbol, String word) {
        return Pattern.compile("(?i)(?:" + symbol + "|\\s" + word
                + "\\s++(?=(?:\"[^\"]*+\"|[^\\s\"=!<>~:]++)\\s*+[=!<>~:]))" + "(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)");
    }

    /** Returns null unless the text has the {@link #SYNTAX}. */
    static @Nullable FieldConditions parse(String text) {
        List<List<FieldFilter>> alternatives = new ArrayList<>();
        for (String alternative : OR.split(text, -1)) {
            List<FieldFilter> filters = new ArrayList<>();
            for (String condition : AND.split(alternative, -1)) {
                FieldFilter filter = FieldFilter.parse(condition);
                if (filter == null) {
                    return null;
                }
                filters.add(filter);
            }
            alternatives.add(filters);
        }
        return new FieldConditions(alternatives);
    }

    boolean matches(byte[] document) {
        return alternatives.stream().anyMatch(filters -> filters.stream().allMatch(filter -> filter.matches(document)));
    }
}
