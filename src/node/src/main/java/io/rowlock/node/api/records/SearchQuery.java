package io.rowlock.node.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.IncomingRecord;
import io.rowlock.node.api.request.Parameters;
import io.rowlock.node.api.request.Problems;
import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a record matches a search. It searches text as it is stored, and as a reader sees it: with JSON's escapes resolved, and
 * with accents composed. Bytes that are not UTF-8 are searched as replacement characters.
 */
final class SearchQuery {

    private static final List<String> PARTS = List.of("key", "value", "headers");
    private static final int CHARACTERS_PER_CHECK = 1024;

    /** Ends the match of a regular expression. */
    static final class Cancelled extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Cancelled() {
            super(null, null, false, false);
        }
    }

    private final RecordJson json;
    private final List<String> parts;
    private final Predicate<String> matcher;

    /** @param cancelled checked during a regular expression's match, which is linear but can be slow in a large record */
    SearchQuery(Parameters parameters, RecordJson json, BooleanSupplier cancelled) {
        this.json = json;
        String in = parameters.text("in");
        parts = in == null ? PARTS : List.of(in.split(",", -1));
        if (!PARTS.containsAll(parts)) {
            throw parameters.unexpected("in", String.join(",", parts), "a list of key, value and headers");
        }
        String query = parameters.requiredText("q");
        boolean exactCase = parameters.flag("caseSensitive");
        if (parameters.flag("regex")) {
            UserPattern pattern = compile(query, exactCase);
            matcher = text -> pattern.isFoundIn(new CancellableText(text, cancelled));
        } else {
            // Neither case alone is unique: sigma has two lower cases, and sharp s has two upper cases.
            UnaryOperator<String> fold =
                    text -> exactCase ? text : text.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
            List<String> wanted = Stream.of(query, Spellings.composed(query))
                    .map(fold)
                    .distinct()
                    .toList();
            matcher = text -> wanted.stream().anyMatch(fold.apply(text)::contains);
        }
    }

    /** @throws Cancelled if the search has ended */
    boolean matches(IncomingRecord record) {
        return (parts.contains("key") && matchesContent(record, true))
                || (parts.contains("value") && matchesContent(record, false))
                || (parts.contains("headers")
                        && record.headers().stream()
                                .anyMatch(header ->
                                        Spellings.anyMatch(header.name(), matcher) || matchesText(header.value())));
    }

    private boolean matchesContent(IncomingRecord record, boolean isKey) {
        return matchesText(isKey ? record.key() : record.value())
                || json.decode(record, isKey)
                        .filter(decoded -> Spellings.anyMatch(decoded.json(), matcher))
                        .isPresent();
    }

    private boolean matchesText(byte @Nullable [] bytes) {
        return bytes != null && Spellings.anyMatch(new String(bytes, UTF_8), matcher);
    }

    private static UserPattern compile(String query, boolean exactCase) {
        try {
            return UserPattern.compile(exactCase ? query : "(?i)" + query);
        } catch (RejectedPatternException e) {
            throw Problems.invalid("The parameter q is not a usable regular expression. " + e.getMessage());
        }
    }

    private record CancellableText(String text, BooleanSupplier cancelled) implements CharSequence {

        @Override
        public char charAt(int index) {
            if (index % CHARACTERS_PER_CHECK == 0 && cancelled.getAsBoolean()) {
                throw new Cancelled();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
