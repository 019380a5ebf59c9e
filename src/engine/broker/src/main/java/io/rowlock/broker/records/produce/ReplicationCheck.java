package io.rowlock.broker.records.produce;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import java.util.List;
import java.util.function.Supplier;

/** Determines whether a produce request's acknowledgement depends on other nodes. Thread-safe. */
public final class ReplicationCheck {

    private final Supplier<MetadataImage> image;

    public ReplicationCheck(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /** Whether the response to this request may wait for any follower. */
    public boolean waitsForFollowers(ProduceRequest request) {
        if (request.acks() == 0) {
            return false;
        }
        MetadataImage now = image.get();
        for (TopicProduceData data : request.topicData()) {
            TopicInfo topic = now.topic(data.topicId(), data.name());
            if (topic != null && waitsForFollowers(topic, data.partitionData())) {
                return true;
            }
        }
        return false;
    }

    private static boolean waitsForFollowers(TopicInfo topic, List<PartitionProduceData> partitions) {
        for (PartitionProduceData data : partitions) {
            PartitionInfo partition = topic.partition(data.index());
            if (partition != null && partition.inSyncReplicas().size() > 1) {
                return true;
            }
        }
        return false;
    }
}
