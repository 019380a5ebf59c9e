package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells an operator what a restore would bring back. */
final class RestorePreview {
    private RestorePreview() {}

    /** @param found the chosen topic, and then the earlier ones of its name */
    static RestoreTopicResponse of(List<SavedTopics.Found> found, @Nullable TopicInfo replaced) {
        SavedTopic topic = found.get(0).topic();
        List<String> warnings = new ArrayList<>();
        if (!topic.complete()) {
            warnings.add("The topic may have had later records, which this backup lacks.");
        }
        if (Boolean.parseBoolean(topic.settings().get(TieringConfigs.COPY_DISABLE.name()))) {
            warnings.add("The restore removes remote.log.copy.disable, so uploads continue.");
        }
        if (replaced != null && !TopicStart.of(replaced.configs()).equals(TopicStart.ZERO)) {
            warnings.add(
                    "SQL consumers that have read the re-created topic would skip their backlog. Run rowlock doctor before you start them.");
        }
        if (found.size() > 1) {
            warnings.add(
                    "The bucket also has earlier topics of this name. To choose one, pass --id from rowlock topic list --deleted.");
        }
        warnings.add(RestoreFinisher.RETENTION.stream()
                .map(name -> name + " was " + topic.settings().getOrDefault(name, "the default"))
                .collect(Collectors.joining(
                        ", and ", "The restored topic retains all records until you set its retention again: ", ".")));
        return new RestoreTopicResponse()
                .setFormerId(topic.id())
                .setSavedAtMs(found.get(0).atMillis())
                .setWarnings(warnings)
                .setPartitions(topic.indexes().stream()
                        .map(index -> new RestoreTopicResponse.RestoredPartition()
                                .setStartOffset(index.start())
                                .setEndOffset(index.recordsEnd())
                                .setBytes(index.bytes()))
                        .toList());
    }
}
