package io.rowlock.client.internal.consumer;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The metadata of this client's commits, where the application gives none. Rowlock keeps marked offsets across a
 * re-creation of their topic. The mark also tells a later consumer whether the group has skipped the topic's history.
 */
public final class CommitMarks {

    private static final String MARK = "rowlock-keep";

    /** For a topic in which the group has offsets of another client. Rowlock takes any metadata with this prefix for a mark. */
    private static final String INHERITED = "rowlock:inherited-start";

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private CommitMarks() {}

    /** Whether a group's id contains a UUID, as that of a group for one process does. */
    public static boolean isTemporary(String group) {
        return UUID.matcher(group).find();
    }

    /** The offsets of a temporary group stay unmarked. */
    public static Map<TopicPartition, OffsetAndMetadata> add(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return add(group, offsets, Set.of());
    }

    /** @param inherited the topics in which the group {@linkplain #isInherited began with another client} */
    static Map<TopicPartition, OffsetAndMetadata> add(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets, Set<String> inherited) {
        return isTemporary(group)
                ? offsets
                : replace(offsets, Set.of(""), id -> inherited.contains(id.topic()) ? INHERITED : MARK);
    }

    static Map<TopicPartition, OffsetAndMetadata> remove(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return replace(offsets, Set.of(MARK, INHERITED), id -> "");
    }

    /** Whether an offset is another client's, or continues one. */
    static boolean isInherited(OffsetAndMetadata offset) {
        return offset.metadata().isEmpty() || offset.metadata().equals(INHERITED);
    }

    private static Map<TopicPartition, OffsetAndMetadata> replace(
            Map<TopicPartition, OffsetAndMetadata> offsets, Set<String> from, Function<TopicPartition, String> to) {
        Map<TopicPartition, OffsetAndMetadata> replaced = new HashMap<>(offsets);
        replaced.replaceAll((id, each) -> from.contains(each.metadata())
                ? new OffsetAndMetadata(each.offset(), each.leaderEpoch(), to.apply(id))
                : each);
        return replaced;
    }
}
