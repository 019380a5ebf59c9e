package io.rowlock.http.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.IncomingRecord;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Problems;
import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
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

    private static final Parameter<String> TEXT = Parameter.text("q", "The text to find.");
    private static final Parameter<String> WHERE = Parameter.text(
            "where",
            "A condition on a field of the value's JSON, such as `customer.country=DE`. "
                    + "The operators are `=`, `!=`, `<`, `<=`, `>`, `>=`, and `~` for a part of a text in any case. `&&` and `||` join conditions.");
    private static final Parameter<String> IN =
            Parameter.text("in", "A comma-separated list of `key`, `value` and `headers`. Default is all.");
    private static final Parameter<Boolean> REGEX =
            Parameter.flag("regex", "Whether `q` is a regular expression in RE2 syntax.");
    private static final Parameter<Boolean> CASE_SENSITIVE = Parameter.flag("caseSensitive", "Whether case matters.");

    /** The query parameters that this class reads. */
    static final List<Parameter<?>> PARAMETERS = List.of(TEXT, IN, REGEX, CASE_SENSITIVE, WHERE);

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
    private final boolean hasText;
    private final Predicate<String> matcher;
    private final @Nullable FieldConditions field;

    /** @param cancelled checked during a regular expression's match, which is linear but can be slow in a large record */
    SearchQuery(Parameters parameters, RecordJson json, BooleanSupplier cancelled) {
        this.json = json;
        String in = parameters.find(IN);
        parts = in == null ? PARTS : List.of(in.split(",", -1));
        if (!PARTS.containsAll(parts)) {
            throw parameters.unexpected("in", String.join(",", parts), "a list of key, value and headers");
        }
        String where = parameters.find(WHERE);
        field = where == null ? null : FieldConditions.parse(where);
        if (where != null && field == null) {
            throw parameters.unexpected("where", where, FieldConditions.SYNTAX);
        }
        hasText = parameters.find(TEXT) != null;
        String query = Objects.requireNonNullElse(parameters.find(TEXT), "");
        if (hasText && query.isEmpty()) {
            throw parameters.invalid("q", "is empty");
        }
        boolean exactCase = parameters.get(CASE_SENSITIVE);
        if (parameters.get(REGEX)) {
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

    /** Whether every record matches. */
    boolean isEmpty() {
        return !hasText && field == null;
    }

    /** @throws Cancelled if the search has ended */
    boolean matches(IncomingRecord record) {
        return matchesField(record) && (!hasText || containsText(record));
    }

    private boolean matchesField(IncomingRecord record) {
        if (field == null) {
            return true;
        }
        byte[] document = json.decode(record, false)
                .map(decoded -> decoded.json().getBytes(UTF_8))
                .orElse(record.value());
        return document != null && field.matches(document);
    }

    private boolean containsText(IncomingRecord record) {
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
