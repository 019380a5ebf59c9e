package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.SourceOffsets;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The selected partitions that the source has gained while their link was paused. Immutable.
 *
 * @param offsets the number of offsets in each. It is 0 if the source has not responded
 */
record UncopiedPartitions(Map<SourcePartition, Long> offsets) {
    static final UncopiedPartitions NONE = new UncopiedPartitions(Map.of());

    /** Never fails. */
    static CompletionStage<UncopiedPartitions> read(LinkClient client, SourceTopics source, MetadataImage image) {
        List<SourcePartition> missing = TopicSync.selected(client, source).stream()
                .flatMap(name -> IntStream.range(
                                0, source.topic(name).partitions().size())
                        .mapToObj(index -> new SourcePartition(name, index)))
                .filter(partition -> isMissing(partition, image))
                .limit(TopicSync.PARTITIONS_MAX)
                .toList();
        return list(client, source, missing, SourceOffsets.LOG_START)
                .thenCombine(
                        list(client, source, missing, SourceOffsets.HIGH_WATERMARK),
                        (starts, ends) -> new UncopiedPartitions(missing.stream()
                                .collect(Collectors.toMap(
                                        partition -> partition,
                                        partition -> Math.max(
                                                0,
                                                ends.getOrDefault(partition, 0L)
                                                        - starts.getOrDefault(partition, 0L))))));
    }

    /** A topic that is no longer copied gains no partitions. */
    private static boolean isMissing(SourcePartition partition, MetadataImage image) {
        TopicInfo local = image.topic(partition.topic());
        if (local == null) {
            return true;
        }
        LinkedTopic link = LinkedTopic.of(local.configs());
        return link != null
                && link.state() == LinkedTopic.State.COPYING
                && partition.index() >= local.partitions().size();
    }

    /** Omits the partitions whose broker fails. Their topics are still reported. */
    private static CompletionStage<Map<SourcePartition, Long>> list(
            LinkClient client, SourceTopics source, List<SourcePartition> partitions, long kind) {
        Map<Integer, List<SourceOffsets.Query>> byBroker = partitions.stream()
                .filter(each -> source.leader(each).broker() >= 0)
                .map(each -> new SourceOffsets.Query(each, source.leader(each).epoch(), kind))
                .collect(Collectors.groupingBy(
                        query -> source.leader(query.partition()).broker(), TreeMap::new, Collectors.toList()));
        return Stages.forEach(
                        byBroker.entrySet(),
                        broker -> SourceOffsets.list(client.source(), broker.getKey(), broker.getValue())
                                .exceptionally(failure -> Map.of()))
                .thenApply(responses -> responses.stream()
                        .flatMap(results -> results.entrySet().stream())
                        .filter(each -> each.getValue().error() == ErrorCode.NONE)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().offset())));
    }

    /** Sums by topic the offsets of the partitions that this cluster still lacks. */
    SortedMap<String, Long> byTopic(MetadataImage image) {
        return offsets.entrySet().stream()
                .filter(each -> isMissing(each.getKey(), image))
                .collect(Collectors.toMap(each -> each.getKey().topic(), Map.Entry::getValue, Long::sum, TreeMap::new));
    }
}
