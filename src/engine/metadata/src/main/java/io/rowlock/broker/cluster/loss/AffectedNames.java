package io.rowlock.broker.cluster.loss;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import java.util.List;
import java.util.function.Predicate;

/**
 * Topics or groups that a {@link Loss} concerns. They are kept out of its message, because users see only those that they may describe.
 *
 * @param caption says what happened to them
 * @param names the first ones of {@code total}
 */
public record AffectedNames(Kind kind, String caption, List<String> names, int total) {

    /** The names are stored. */
    public enum Kind {
        TOPIC,
        GROUP
    }

    private static final int NAMES_MAX = 20;
    private static final int NAME_LENGTH_MAX = 255;

    static final Layout<AffectedNames> FIELDS = Layout.of(f -> {
        Kind kind = f.field("kind", FieldType.name(Kind.class), AffectedNames::kind);
        String caption = f.field("caption", TEXT, AffectedNames::caption);
        int total = f.field("total", INT, AffectedNames::total);
        return new AffectedNames(
                kind, caption, f.counted("listed", Layout.of("name", TEXT), AffectedNames::names), total);
    });

    public AffectedNames {
        names = List.copyOf(names);
    }

    /** Only counts a group whose id is too long or not printable. */
    public static AffectedNames of(Kind kind, String caption, List<String> all) {
        List<String> listed = all.stream()
                .filter(name -> name.length() <= NAME_LENGTH_MAX && name.chars().noneMatch(Character::isISOControl))
                .limit(NAMES_MAX)
                .toList();
        return new AffectedNames(kind, caption, listed, all.size());
    }

    /** Returns a sentence with a leading space, or nothing if the user may describe none of the names. */
    String describe(Predicate<String> mayDescribe) {
        List<String> shown = names.stream().filter(mayDescribe).toList();
        String others = shown.size() < total ? " and " + (total - shown.size()) + " more" : "";
        return shown.isEmpty() ? "" : " " + caption + ": " + String.join(", ", shown) + others + ".";
    }
}
