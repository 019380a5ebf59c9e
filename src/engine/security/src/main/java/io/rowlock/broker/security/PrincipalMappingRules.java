package io.rowlock.broker.security;

import io.rowlock.broker.access.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Kafka's {@code ssl.principal.mapping.rules}, which turn a certificate's distinguished name into a user name. The value is
 * a comma-separated list of {@code DEFAULT} and {@code RULE:pattern/replacement/[LU]}. The first matching rule applies.
 */
public final class PrincipalMappingRules {

    private static final String PART = "((?:\\\\.|[^\\\\/])*+)";
    private static final Pattern RULE =
            Pattern.compile("\\s*(?:DEFAULT|RULE:" + PART + "/" + PART + "/([LU]?)/?)\\s*(?:,\\s*|$)");
    private static final Pattern ESCAPE_OR_REFERENCE = Pattern.compile("\\\\.|\\$(\\d)");
    private static final Rule WHOLE_NAME = new Rule(Pattern.compile("(?s)^.*$"), "$0", "");

    /** Uses the whole distinguished name. */
    public static final PrincipalMappingRules DEFAULT = new PrincipalMappingRules(List.of(WHOLE_NAME));

    private record Rule(Pattern pattern, String replacement, String letterCase) {

        String apply(String name) {
            String mapped = pattern.matcher(name).replaceAll(replacement);
            return switch (letterCase) {
                case "L" -> mapped.toLowerCase(Locale.ROOT);
                case "U" -> mapped.toUpperCase(Locale.ROOT);
                default -> mapped;
            };
        }
    }

    private final List<Rule> rules;

    private PrincipalMappingRules(List<Rule> rules) {
        this.rules = rules;
    }

    /** @throws IllegalArgumentException with the part of the text that is not a rule */
    public static PrincipalMappingRules parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher matcher = RULE.matcher(text);
        int at = 0;
        do {
            if (!matcher.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "'" + text.substring(at) + "' is neither DEFAULT nor RULE:pattern/replacement/[LU]");
            }
            rules.add(matcher.group(1) == null ? WHOLE_NAME : rule(matcher));
            at = matcher.end();
        } while (at < text.length());
        return new PrincipalMappingRules(List.copyOf(rules));
    }

    private static Rule rule(Matcher parsed) {
        Pattern pattern;
        try {
            pattern = Pattern.compile(parsed.group(1));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + parsed.group(1) + "' is not a regular expression: " + e.getDescription(), e);
        }
        // As in Kafka, a reference to a group that the pattern lacks is literal text.
        int groups = pattern.matcher("").groupCount();
        String replacement = ESCAPE_OR_REFERENCE.matcher(parsed.group(2)).replaceAll(found -> {
            boolean missing = found.group(1) != null && Integer.parseInt(found.group(1)) > groups;
            return Matcher.quoteReplacement(missing ? "\\" + found.group() : found.group());
        });
        return new Rule(pattern, replacement, parsed.group(3));
    }

    /**
     * Returns the principal, or nothing if no rule matches or the mapped name is empty.
     *
     * @param distinguishedName in the form of RFC 2253, such as {@code CN=alice,O=Example}
     */
    public Optional<Principal> map(String distinguishedName) {
        return rules.stream()
                .filter(rule -> rule.pattern().matcher(distinguishedName).matches())
                .findFirst()
                .map(rule -> rule.apply(distinguishedName))
                .filter(name -> !name.isEmpty())
                .map(Principal::user);
    }
}
