package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.link.source.SourceGroups;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedGroup;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedOffset;
import io.rowlock.protocol.message.LinkProgressResponse.LedPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Group offsets of the source that wait for the records which were written before them.
 *
 * <p>An application commits its input offset after its output. If that offset arrived here first, a failover would skip input whose
 * output is lost. The ends are therefore read after the offsets, and the offsets apply once every last stable offset has passed them.
 */
record OffsetBarrier(long readAtMillis, List<CopiedGroup> groups, List<LocalTopic> topics, SourceEnds ends) {

    /**
     * @param topics those that are being copied, and the promoted ones that the source has not written to since
     * @param ends read after the offsets, and complete
     */
    static OffsetBarrier of(
            SourceGroups.Reading reading,
            long readAtMillis,
            List<LocalTopic> topics,
            SourceEnds ends,
            Consumer<LinkFinding> findings) {
        Map<String, LocalTopic> byName = topics.stream().collect(Collectors.toMap(LocalTopic::name, topic -> topic));
        List<CopiedGroup> groups = new ArrayList<>();
        reading.offsets().forEach((group, committed) -> {
            List<CopiedOffset> offsets = new ArrayList<>();
            for (SourceGroups.Offset each : committed) {
                LocalTopic topic = byName.get(each.partition().topic());
                SourceEnds.End end = topic == null
                        ? null
                        : ends.ends().get(topic.id(each.partition().index()));
                // An offset beyond the end is out of range in the source, and could become valid here.
                if (topic != null && end != null && each.offset() <= end.offset()) {
                    offsets.add(new CopiedOffset()
                            .setTopicId(topic.info().id())
                            .setIndex(each.partition().index())
                            .setOffset(each.offset())
                            .setMetadata(each.metadata()));
                } else if (end != null) {
                    findings.accept(Findings.uncopied(
                            Findings.group(group),
                            "its offset " + each.offset() + " is not copied, because " + each.partition()
                                    + " ends before it. Reset or delete that offset in the source"));
                }
            }
            offsets.sort(Comparator.comparing(CopiedOffset::topicId).thenComparingInt(CopiedOffset::index));
            if (!offsets.isEmpty()) {
                groups.add(new CopiedGroup()
                        .setGroupId(group)
                        .setShare(reading.shareGroups().contains(group))
                        .setOffsets(offsets));
            }
        });
        return new OffsetBarrier(readAtMillis, groups, topics, ends);
    }

    /** False once a topic is deleted or has left its state. A failover's abort markers move the last stable offset without the records. */
    boolean isValidIn(MetadataImage image) {
        return topics.stream().allMatch(topic -> {
            TopicInfo now = image.topic(topic.info().id());
            return now != null && topic.link().equals(LinkedTopic.of(now.configs()));
        });
    }

    /** The first partition that has not passed its end. One that waits for an operator does not hold back the others. */
    Optional<SourcePartition> waitsFor(Progress progress) {
        return topics.stream()
                .filter(LocalTopic::isCopying)
                .flatMap(topic -> IntStream.range(0, topic.partitionCount())
                        .filter(index -> !hasPassed(topic.id(index), progress) && !isStopped(topic.id(index), progress))
                        .mapToObj(topic::inSource))
                .findFirst();
    }

    private boolean hasPassed(PartitionId id, Progress progress) {
        SourceEnds.End end = ends.ends().get(id);
        LedPartition report = progress.of(id);
        return end == null
                || (report != null
                        && report.verified()
                        && report.sourceEpoch() >= end.epoch()
                        && report.lastStableOffset() >= end.offset());
    }

    /** Names a partition that has its records, and waits only for the end of a transaction. */
    Optional<String> openTransaction(Progress progress) {
        for (LocalTopic topic : topics) {
            for (int index = 0; index < topic.partitionCount(); index++) {
                SourceEnds.End end = ends.ends().get(topic.id(index));
                LedPartition report = progress.of(topic.id(index));
                if (end != null
                        && report != null
                        && report.highWatermark() >= end.offset()
                        && report.lastStableOffset() < end.offset()) {
                    return Optional.of(topic.inSource(index) + " since offset " + report.lastStableOffset());
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the source has elected another leader for a partition that has not passed its end. */
    boolean hasOlderEpochThan(Progress progress) {
        return ends.ends().entrySet().stream().anyMatch(each -> {
            LedPartition report = progress.of(each.getKey());
            return report != null
                    && report.sourceEpoch() > each.getValue().epoch()
                    && !hasPassed(each.getKey(), progress);
        });
    }

    private static boolean isStopped(PartitionId id, Progress progress) {
        LedPartition report = progress.of(id);
        return report != null && report.stopped();
    }

    /** The groups, without their offsets in stopped partitions. Call it once the barrier waits for none. */
    List<CopiedGroup> release(Progress progress) {
        List<CopiedGroup> released = new ArrayList<>();
        for (CopiedGroup group : groups) {
            List<CopiedOffset> offsets = group.offsets().stream()
                    .filter(each -> !isStopped(new PartitionId(each.topicId(), each.index()), progress))
                    .toList();
            if (!offsets.isEmpty()) {
                released.add(new CopiedGroup()
                        .setGroupId(group.groupId())
                        .setShare(group.share())
                        .setOffsets(offsets));
            }
        }
        return released;
    }
}
