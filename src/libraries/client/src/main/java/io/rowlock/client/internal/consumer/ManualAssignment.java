package io.rowlock.client.internal.consumer;

import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.protocol.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** A fixed set of partitions that the application chose, like Kafka's {@code assign()}. */
record ManualAssignment(
        Map<TopicPartition, StartOffset> starts, ClientMetadata cluster, AssignmentReconciler reconciler)
        implements ConsumerMembership {

    @Override
    public void start() {
        starts.keySet().forEach(partition -> cluster.createIfAllowed(partition.topic()));
        reconciler.assign(starts);
    }

    @Override
    public CompletionStage<Void> leave() {
        starts.keySet().forEach(partition -> cluster.forget(partition.topic()));
        return reconciler.revokeAll();
    }

    @Override
    public Identity identity() {
        return Identity.NONE;
    }

    @Override
    public Identity lastJoined() {
        return Identity.NONE;
    }

    /** A retry is pointless: the group has active members, and only they can commit. */
    @Override
    public boolean onIdentityRejected(Identity identity, ErrorCode error) {
        return false;
    }
}
