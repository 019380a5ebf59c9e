package io.rowlock.broker.repair;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the repairs of a node share.
 *
 * @param thread runs the steps that block on the disk
 */
public record RepairContext(
        int nodeId,
        Supplier<MetadataImage> image,
        MetadataStore store,
        PeerRequests peers,
        LogCleaner cleaner,
        Executor thread,
        Clock clock,
        Scheduler scheduler) {

    PartitionInfo assignment(Partition partition) throws IOException {
        TopicInfo topic = image.get().topic(partition.key().topicId());
        if (topic == null || partition.key().index() >= topic.partitions().size()) {
            throw new IOException("the partition no longer exists");
        }
        return topic.partitions().get(partition.key().index());
    }

    /** The other replicas, those in the ISR first, and then the bucket. */
    List<CopySource> sources(Partition partition) throws IOException {
        PartitionInfo info = assignment(partition);
        Stream<CopySource> replicas = Stream.concat(info.inSyncReplicas().stream(), info.replicas().stream())
                .distinct()
                .filter(id -> id != nodeId)
                .map(id -> new CopySource.Replica(this, partition, id));
        return Stream.concat(replicas, Stream.of(new CopySource.Uploads(this, partition)))
                .toList();
    }
}
