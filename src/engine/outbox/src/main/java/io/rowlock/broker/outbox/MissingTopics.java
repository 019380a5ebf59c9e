package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.outbox.source.OutboxSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Auto-creates the topics of a source's rows. That of a published table is compacted, or retention would delete the rows that do not change. */
record MissingTopics(OutboxSource source, TopicService service) {

    /** Completes with the reason for each topic that was rejected. Call it on the relay's thread. */
    CompletionStage<Map<String, String>> create(Set<String> topics, MetadataImage image) {
        return source.publishedTopics(topics).thenCompose(published -> {
            if (published.isEmpty()) {
                return service.createMissing(topics, Map.of(), image);
            }
            List<String> others =
                    topics.stream().filter(topic -> !published.contains(topic)).toList();
            return service.createMissing(published, OutboxSource.PUBLISHED_TOPIC_CONFIGS, image)
                    .thenCombine(service.createMissing(others, Map.of(), image), (first, second) -> {
                        Map<String, String> errors = new HashMap<>(first);
                        errors.putAll(second);
                        return errors;
                    });
        });
    }
}
