package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One reason why the backup is behind or incomplete. {@link BackupState#problem} has the texts of all as one string, which {@code v_backup} shows.
 *
 * @param topic the topic that the text names, or empty
 */
public record BackupProblem(String topic, String text) {

    private static final List<String> KEY = List.of("latest");
    private static final int TEXT_LENGTH_MAX = 1_000;

    private static final Layout<BackupProblem> PROBLEM = Layout.of(f -> new BackupProblem(
            f.field("topic", TEXT, BackupProblem::topic), f.field("text", TEXT, BackupProblem::text)));
    private static final Layout<List<BackupProblem>> VALUE = Layout.of(f -> f.pairs(PROBLEM, all -> all));
    private static final EntryKind<List<BackupProblem>> STORED =
            new EntryKind<>("backup-problem", rows -> VALUE.find(rows, KEY).orElse(List.of()));

    public BackupProblem {
        text = storable(text);
    }

    public static BackupProblem ofCluster(String text) {
        return new BackupProblem("", text);
    }

    /** The value for {@link BackupState#problem}. */
    public static String join(List<BackupProblem> problems) {
        return storable(problems.stream().map(BackupProblem::text).collect(Collectors.joining("; ")));
    }

    /** The parts of the backup's current problem. Empty also if a release before 1.2.0 has stored it. */
    public static List<BackupProblem> in(MetadataImage image) {
        List<BackupProblem> stored = image.entries().get(STORED);
        return join(stored).equals(BackupState.in(image).problem()) ? stored : List.of();
    }

    /** The current problem as one text, without the parts about other topics. Empty if there is none. */
    public static String describe(MetadataImage image, Predicate<String> mayDescribe) {
        String whole = BackupState.in(image).problem();
        if (whole.isEmpty() || image.topics().stream().allMatch(topic -> mayDescribe.test(topic.name()))) {
            return whole;
        }
        String shown = join(in(image).stream()
                .filter(each -> each.topic.isEmpty() || mayDescribe.test(each.topic))
                .toList());
        return shown.isEmpty() ? "the backup has a problem that may concern another topic: see rowlock doctor" : shown;
    }

    /** Stores the state with these problems, in place of its own. */
    public static void store(EntryEditor entries, BackupState state, String location, List<BackupProblem> problems) {
        state.withProblem(location, join(problems)).storeIn(entries);
        if (!problems.equals(entries.get(STORED))) {

            entries.update(STORED, Map.of(KEY, VALUE.encode(problems)), Set.of());
        }
    }

    private static String storable(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX)).replace('\0', ' ');
    }
}
