package io.rowlock.broker.cluster.loss;

import java.util.ArrayList;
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
    private static final int HEADER_FIELDS = 4;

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

    /** Appends {@code kind, caption, total, number of names, names...}. */
    void encode(List<String> fields) {
        fields.addAll(List.of(kind.name(), caption, Integer.toString(total), Integer.toString(names.size())));
        fields.addAll(names);
    }

    static List<AffectedNames> decode(List<String> fields, int start) {
        List<AffectedNames> lists = new ArrayList<>();
        int at = start;
        while (at < fields.size()) {
            int end = at + HEADER_FIELDS + Integer.parseInt(fields.get(at + 3));
            lists.add(new AffectedNames(
                    Kind.valueOf(fields.get(at)),
                    fields.get(at + 1),
                    fields.subList(at + HEADER_FIELDS, end),
                    Integer.parseInt(fields.get(at + 2))));
            at = end;
        }
        return lists;
    }
}
