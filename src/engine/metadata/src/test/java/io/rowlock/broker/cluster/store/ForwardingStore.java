package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Delegates every call. Tests override the calls that they disturb. */
public abstract class ForwardingStore implements MetadataStore {

    public final MetadataStore store;

    public ForwardingStore(MetadataStore store) {
        this.store = store;
    }

    @Override
    public CompletionStage<RegistrationResult> register(NodeRegistration node) {
        return store.register(node);
    }

    @Override
    public CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl) {
        return store.renewLease(nodeId, brokerEpoch, ttl);
    }

    @Override
    public CompletionStage<Void> releaseLease(int nodeId, long brokerEpoch) {
        return store.releaseLease(nodeId, brokerEpoch);
    }

    @Override
    public CompletionStage<MetadataDelta> changesSince(long version) {
        return store.changesSince(version);
    }

    @Override
    public CompletionStage<List<CreateTopicResult>> createTopics(List<NewTopic> topics) {
        return store.createTopics(topics);
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds) {
        return store.deleteTopics(topicIds);
    }

    @Override
    public CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds, List<DeletedName> names) {
        return store.deleteTopics(topicIds, names);
    }

    @Override
    public CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes) {
        return store.alterConfigs(changes);
    }

    @Override
    public CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions) {
        return store.addPartitions(additions);
    }

    @Override
    public CompletionStage<Long> allocateProducerIds(int count) {
        return store.allocateProducerIds(count);
    }

    @Override
    public CompletionStage<Void> reportRetention(List<RetentionReport> reports) {
        return store.reportRetention(reports);
    }

    @Override
    public CompletionStage<Void> reportProgress(List<PartitionProgress> progress) {
        return store.reportProgress(progress);
    }

    @Override
    public void onChangeHint(Runnable hint) {
        store.onChangeHint(hint);
    }

    @Override
    public CompletionStage<Committed<UnregisterResult>> unregister(int nodeId) {
        return store.unregister(nodeId);
    }

    @Override
    public <T> CompletionStage<Committed<T>> updateEntries(Function<EntryEditor, T> rule) {
        return store.updateEntries(rule);
    }

    @Override
    public SeenWriteSequences seenSequences() {
        return store.seenSequences();
    }

    @Override
    public CompletionStage<Void> finishRestore(TopicRestore job, NewTopic topic, @Nullable List<SavedOffset> backedUp) {
        return store.finishRestore(job, topic, backedUp);
    }

    @Override
    public CompletionStage<Void> beginDeletion(List<UUID> topicIds, PendingDeletion mark) {
        return store.beginDeletion(topicIds, mark);
    }
}
