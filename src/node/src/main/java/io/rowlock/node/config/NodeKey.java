package io.rowlock.node.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/**
 * One of the node's own settings. {@link NodeKeys} declares them.
 *
 * @param name with {@code <name>} where an operator chooses a segment
 * @param defaultValue as it would be written; empty if there is none, or if the description explains it
 * @param description in a sentence or two
 */
public record NodeKey<T>(String name, String defaultValue, Parser<T> parser, String description) {

    public static final String ANY_NAME = "<name>";

    private static final Pattern SEGMENT = Pattern.compile("\"[^\"]+\"|[^.\"]+");

    /** Converts a value, or throws an {@code InvalidConfigException} that says what to write instead. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(String key, String value);
    }

    /** Returns the setting of one listener or one outbox source. */
    public NodeKey<T> of(String segment) {
        return new NodeKey<>(name.replace(ANY_NAME, segment), defaultValue, parser, description);
    }

    /** Returns the value as text, unless it is unset or empty. */
    public Optional<String> text(Config config) {
        return config.getOptionalValue(name, String.class);
    }

    /** Returns the value, unless it is unset or empty. */
    Optional<T> find(Config config) {
        return text(config).map(this::parse);
    }

    /** @param config with {@link NodeKeys#defaults}, which leave out those of Quarkus' own keys */
    T read(Config config) {
        return parse(text(config).orElse(hasOwnDefault() ? "" : defaultValue));
    }

    T parse(String value) {
        return parser.parse(displayName(), value);
    }

    /** The name in messages, without the quotes that a segment may have. */
    String displayName() {
        return name.replace("\"", "");
    }

    boolean hasOwnDefault() {
        return name.startsWith(NodeKeys.ROOT) && !defaultValue.isEmpty();
    }

    /** Whether a property is this setting. In a property from the environment, each hyphen has become a dot. */
    public boolean matches(String property) {
        return property.replace('-', '.').equals(name.replace('-', '.'));
    }

    /** Returns the segment at the place of {@code <name>}, if the property is this setting of a listener or a source. */
    Optional<String> segmentIn(String property) {
        int start = name.indexOf(ANY_NAME);
        if (start < 0 || !property.startsWith(name.substring(0, start))) {
            return Optional.empty();
        }
        Matcher segment = SEGMENT.matcher(property).region(start, property.length());
        return segment.lookingAt() && of(segment.group()).matches(property)
                ? Optional.of(segment.group())
                : Optional.empty();
    }
}
