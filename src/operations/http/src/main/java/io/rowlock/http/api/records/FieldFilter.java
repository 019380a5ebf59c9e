package io.rowlock.http.api.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A condition on one field of a JSON document, such as {@code customer.country=DE} or {@code total>100}. An array satisfies it
 * if any of its items does. The filter builds no tree, so its memory does not depend on the document.
 */
final class FieldFilter {

    static final String SYNTAX = "a field, one of = != < <= > >= ~, and a value, such as customer.country=DE";

    /** A colon stands for =, so that a field can be pasted from a document. */
    private static final Pattern CONDITION =
            Pattern.compile("\\s*+(\"[^\"]++\"|[^\"=!<>~:]++)\\s*+(==|!=|<=|>=|[=<>~:])(.+)", Pattern.DOTALL);

    private static final Pattern OPERATOR = Pattern.compile("[=<>~&|]");
    private static final Pattern FURTHER_CONDITION = Pattern.compile("^[=<>~]|[\\s,;&|][^=<>~]*+[=<>~]|\"\\s*+:");

    /** Parsing a number takes quadratic time. */
    private static final int NUMBER_LENGTH_MAX = 1000;

    /** A factory that canonicalizes names would keep those of all documents. */
    private final JsonFactory json = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final String path;
    private final String operator;
    private final String text;
    private final @Nullable BigDecimal number;

    private FieldFilter(String path, String operator, String value) {
        this.path = path;
        this.operator = operator;
        this.text = Spellings.composed(unquoted(value));
        this.number = number(value);
    }

    /** Returns null unless the condition has the {@link #SYNTAX}. */
    static @Nullable FieldFilter parse(String condition) {
        Matcher parts = CONDITION.matcher(condition.strip());
        return parts.matches()
                        && !parts.group(1).startsWith("(")
                        && !hidesCondition(parts.group(2), parts.group(3).strip())
                ? new FieldFilter(
                        unquoted(parts.group(1).strip()),
                        parts.group(2),
                        parts.group(3).strip())
                : null;
    }

    /** Compared as text, the rest of {@code total>100, total<101} or {@code 100<total<101} would match the wrong records. */
    private static boolean hidesCondition(String operator, String value) {
        boolean isOrder = operator.startsWith("<") || operator.startsWith(">");
        return !value.matches("\"[^\"]*+\"")
                && (isOrder ? OPERATOR : FURTHER_CONDITION).matcher(value).find();
    }

    private static String unquoted(String text) {
        boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }

    private static @Nullable BigDecimal number(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException notANumber) {
            return null;
        }
    }

    /** Bytes that are not JSON do not match, and neither does a document without the field. */
    boolean matches(byte[] document) {
        try (JsonParser parser = json.createParser(document)) {
            return parser.nextToken() != null && matches(parser, path);
        } catch (IOException notJson) {
            return false;
        }
    }

    /** Tests the value at the parser. {@code rest} is the path below it, in which a name may itself contain dots. */
    private boolean matches(JsonParser parser, String rest) throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (matches(parser, rest)) {
                    return true;
                }
            }
            return false;
        }
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return rest.isEmpty()
                    && accepts(parser.getText(), parser.currentToken().isNumeric());
        }
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (!rest.equals(name) && !rest.startsWith(name + ".")) {
                parser.skipChildren();
            } else if (matches(parser, rest.substring(Math.min(rest.length(), name.length() + 1)))) {
                return true;
            }
        }
        return false;
    }

    private boolean accepts(String value, boolean isNumeric) {
        String found = Spellings.composed(value);
        if (operator.equals("~")) {
            return found.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
        }
        // Decimals and the longs of Protobuf are strings, so an order compares those as numbers too.
        boolean isOrder = operator.startsWith("<") || operator.startsWith(">");
        BigDecimal amount =
                number != null && (isNumeric || isOrder) && found.length() <= NUMBER_LENGTH_MAX ? number(found) : null;
        if (isOrder && number != null && amount == null) {
            return false;
        }
        int order = amount != null ? amount.compareTo(number) : found.compareTo(text);
        return switch (operator) {
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> order == 0;
        };
    }
}
