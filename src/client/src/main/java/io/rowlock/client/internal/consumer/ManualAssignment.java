package io.rowlock.client.internal.consumer;

import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.protocol.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The application says which partitions it reads. */
record ManualAssignment(
        Map<TopicPartition, StartOffset> starts, ClientMetadata cluster, AssignmentReconciler reconciler)
        implements ConsumerMembership {

    @Override
    public void start() {
        starts.keySet().forEach(partition -> cluster.createIfMissing(partition.topic()));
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

    /** The group has members, who commit for themselves. */
    @Override
    public boolean onIdentityRejected(Identity identity, ErrorCode error) {
        return false;
    }
}
