package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.broker.ContinuationConfigs;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.FinalOffsetsRequest;
import io.rowlock.protocol.message.FinalOffsetsResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the compacted topics that must not get more partitions. Their keys would move, and neither a new value nor a tombstone would
 * replace the old value in its former partition. Thread-safe and non-blocking.
 */
public record CompactedTopicGuard(
        Supplier<MetadataImage> image, Supplier<BrokerSettings> settings, PeerRequests peers) {

    private static final System.Logger LOG = System.getLogger(CompactedTopicGuard.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(4);

    /** Kafka Streams chooses the partition of such a record by its task, and not by its key. */
    private static final String CHANGELOG_SUFFIX = "-changelog";

    /** Returns those of the topics that are compacted, may have records, and are not exempt. */
    public CompletionStage<Set<String>> guarded(Collection<String> names) {
        MetadataImage known = image.get();
        List<TopicInfo> compacted = names.stream()
                .flatMap(name -> Stream.ofNullable(known.topic(name)))
                .filter(this::needsCheck)
                .toList();
        return Stages.forEach(compacted, this::nameIfUsed)
                .thenApply(found -> found.stream().flatMap(List::stream).collect(Collectors.toSet()));
    }

    private boolean needsCheck(TopicInfo topic) {
        BrokerSettings broker = settings.get();
        return TopicSettings.resolve(topic.configs(), broker).cleanupCompact()
                && !topic.name().endsWith(CHANGELOG_SUFFIX)
                && !ContinuationConfigs.lists(
                        broker.layers().value(ContinuationConfigs.COMPACTED_GROWTH), topic.name());
    }

    private CompletionStage<List<String>> nameIfUsed(TopicInfo topic) {
        List<Integer> leaders = topic.partitions().stream()
                .map(PartitionInfo::leader)
                .distinct()
                .toList();
        CompletionStage<List<Boolean>> responses = Stages.forEach(leaders, leader -> mayHaveRecords(leader, topic));
        return responses.thenApply(used -> used.contains(true) ? List.of(topic.name()) : List.<String>of());
    }

    private CompletionStage<Boolean> mayHaveRecords(int leader, TopicInfo topic) {
        if (leader == PartitionInfo.NO_LEADER) {
            return CompletableFuture.completedFuture(true);
        }
        TopicStart start = TopicStart.of(topic.configs());
        FinalOffsetsRequest request = new FinalOffsetsRequest().setTopicIds(List.of(topic.id()));
        return peers.send(leader, ApiKey.FINAL_OFFSETS, request, FinalOffsetsResponse.class, LIMIT)
                .thenApply(response ->
                        response.replicas().stream().anyMatch(each -> each.endOffset() > start.offset(each.index())))
                .exceptionally(failure -> {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Node {0} has not said whether topic {1} has records, so it counts as having some: {2}",
                            leader,
                            topic.name(),
                            failure);
                    return true;
                });
    }
}
