package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.rules.MetadataChange.BrokerConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectoriesReported;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectorySearchStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.FencingRecorded;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeRegistered;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeStopping;
import io.rowlock.broker.cluster.rules.MetadataChange.NodesLeft;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsRecovered;
import io.rowlock.broker.cluster.rules.MetadataChange.ProducerIdsAllocated;
import io.rowlock.broker.cluster.rules.MetadataChange.RefusalReported;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasDisplaced;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasReported;
import io.rowlock.broker.cluster.rules.MetadataChange.SilenceReported;
import io.rowlock.broker.cluster.rules.MetadataChange.TimelineStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsDeleted;

/** A store's table mapping: one method for each kind of {@link MetadataChange}. It writes rows and decides nothing. */
public interface MetadataWriter {

    void write(NodeRegistered change);

    void write(NodeStopping change);

    void write(NodesLeft change);

    void write(FencingRecorded change);

    void write(RefusalReported change);

    void write(SilenceReported change);

    void write(TopicsCreated change);

    void write(TopicsDeleted change);

    void write(TopicConfigsChanged change);

    void write(BrokerConfigsChanged change);

    void write(PartitionsCreated change);

    void write(PartitionsChanged change);

    void write(ReplicasDisplaced change);

    void write(ProducerIdsAllocated change);

    void write(TimelineStarted change);

    void write(MetadataChange.RecoveryExtended change);

    void write(DirectorySearchStarted change);

    void write(DirectoriesReported change);

    void write(ReplicasReported change);

    void write(PartitionsRecovered change);

    void write(MetadataChange.NodeUnregistered change);

    void write(MetadataChange.EntriesChanged change);

    void write(MetadataChange.OffsetsRestored change);

    void write(MetadataChange.OffsetsExtended change);

    void write(MetadataChange.OffsetsInherited change);
}
