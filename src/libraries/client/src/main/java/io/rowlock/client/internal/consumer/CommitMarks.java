package io.rowlock.client.internal.consumer;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The metadata of this client's commits, where the application gives none. Rowlock keeps marked offsets for a year, and across a
 * re-creation of their topic. The mark also tells a later consumer that the group has not skipped the topic's history.
 */
public final class CommitMarks {

    private static final String MARK = "rowlock-keep";
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private CommitMarks() {}

    /** Whether a group's id contains a UUID, as that of a group for one process does. */
    public static boolean isTemporary(String group) {
        return UUID.matcher(group).find();
    }

    /** The offsets of a temporary group stay unmarked. */
    public static Map<TopicPartition, OffsetAndMetadata> add(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return isTemporary(group) ? offsets : replaceMetadata(offsets, "", MARK);
    }

    static Map<TopicPartition, OffsetAndMetadata> remove(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return replaceMetadata(offsets, MARK, "");
    }

    private static Map<TopicPartition, OffsetAndMetadata> replaceMetadata(
            Map<TopicPartition, OffsetAndMetadata> offsets, String from, String to) {
        Map<TopicPartition, OffsetAndMetadata> replaced = new HashMap<>(offsets);
        replaced.replaceAll((id, each) ->
                each.metadata().equals(from) ? new OffsetAndMetadata(each.offset(), each.leaderEpoch(), to) : each);
        return replaced;
    }
}
