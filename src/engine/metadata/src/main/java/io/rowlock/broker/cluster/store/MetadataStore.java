package io.rowlock.broker.cluster.store;

import io.rowlock.broker.alert.AlertSink;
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

/**
 * The source of truth for cluster metadata: PostgreSQL for a node, and memory for tests and embedded brokers. A result
 * is committed when its stage completes.
 *
 * <p>A method is one transaction, unless it takes many topics, resources or partitions. The store may commit those in
 * {@linkplain WriteBatches batches}, between which other writers run in the order of their {@link WritePriority}. Each
 * item is atomic, but a call that fails may have committed some items.
 *
 * <p>Thread-safe and non-blocking. After a {@link MetadataUnavailableException} the transaction may or may not have
 * committed, so callers must retry idempotently. Any other failure is a bug.
 */
public interface MetadataStore {

    /**
     * Registers a data directory under a node id, and starts its lease. The same directory gets the id at once, because
     * its lock proves that the previous process is gone. Another directory is rejected until the lease has expired or
     * ended.
     *
     * <p>A node leaves the ISRs for which it may lack records. That is all of them for another directory, and otherwise
     * those that {@link NodeRegistration} names. Its leaderships move to active ISR members. If it was the only
     * complete replica, the partition has no leader until an {@linkplain ElectionType#UNCLEAN unclean election}.
     *
     * <p>A node with intact data becomes the leader of each leaderless partition whose ISR it is in. Inactive members
     * then leave that ISR.
     *
     * <p>Each registration gets a new broker epoch, and raises the leader epoch of the partitions that the node leads.
     * Requests of an earlier process are thus recognized as stale. Registrations take effect in request order, so one
     * whose response was lost never follows a later one.
     *
     * <p>It raises the feature levels to the floor of this release, and is rejected while nodes that lack the floor have a lease.
     */
    CompletionStage<RegistrationResult> register(NodeRegistration node);

    /**
     * Extends the lease to {@code ttl} from now, even if it has expired. Fails for a fenced, released or replaced
     * registration.
     */
    CompletionStage<LeaseRenewal> renewLease(int nodeId, long brokerEpoch, Duration ttl);

    /**
     * Ends the lease at the end of a controlled shutdown. Remaining leaderships move as in
     * {@linkplain LeadershipStore#fenceExpiredNodes fencing}. Does nothing if {@code brokerEpoch} is stale or fenced.
     */
    CompletionStage<Void> releaseLease(int nodeId, long brokerEpoch);

    /**
     * Forgets a stopped or fenced node, so that it no longer holds back the feature levels. Its replicas stay assigned to its id.
     */
    CompletionStage<Committed<UnregisterResult>> unregister(int nodeId);

    /** Runs {@code rule} under the cluster lock and commits its updates. The rule must not block, and may run more than once. */
    <T> CompletionStage<Committed<T>> updateEntries(Function<EntryEditor, T> rule);

    /**
     * Returns the changes after {@code version}. The delta is {@linkplain MetadataDelta#complete() complete} for
     * version 0, or if those changes are no longer retained.
     */
    CompletionStage<MetadataDelta> changesSince(long version);

    /**
     * Creates topics, each independently of the others. The caller has validated their assignments and configs. The
     * store rejects a name that is taken.
     */
    CompletionStage<List<CreateTopicResult>> createTopics(List<NewTopic> topics);

    /**
     * Creates a restored topic with its group offsets, and removes the job. If that is not possible, the job has the reason.
     * It has none if only the topic that it replaces is in the way. Idempotent.
     *
     * @param backedUp the offsets for the case that the store has kept none, or null if they are damaged
     */
    CompletionStage<Void> finishRestore(TopicRestore job, NewTopic topic, @Nullable List<SavedOffset> backedUp);

    /** Marks those of the topics that {@link #deleteTopics} would delete. Idempotent. */
    CompletionStage<Void> beginDeletion(List<UUID> topicIds, PendingDeletion mark);

    /** Deletes topics with their partitions and configuration; one result per id, in the same order. */
    CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds);

    /** Also stores the names and ids of those that it deletes, in the same transaction. */
    CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> topicIds, List<DeletedName> names);

    /**
     * Changes topic and broker configs. Returns one independent result per change, in the same order. Each
     * {@link ConfigChange.Edit} runs under the cluster lock, so no update is lost. A change without effect creates no
     * version.
     */
    CompletionStage<List<AlterConfigsResult>> alterConfigs(List<ConfigChange> changes);

    /**
     * Adds partitions to each topic that still has the expected count, so only one of two concurrent requests succeeds.
     * Returns one independent result per topic, in the same order. A repeated call adds nothing.
     */
    CompletionStage<List<AddPartitionsResult>> addPartitions(List<NewPartitions> additions);

    /**
     * Allocates {@code count} consecutive unused producer ids, at least 1, and returns the first. This creates a
     * version, so that nodes notice if the store loses the allocation, and no id is used twice.
     */
    CompletionStage<Long> allocateProducerIds(int count);

    /**
     * Stores partition offsets for the SQL views. No rule reads them, and they create no version. Idempotent, because
     * only a {@linkplain PartitionProgress#isNewerThan newer} report replaces another. Ignores partitions that do not
     * exist. A partition may be listed only once.
     */
    CompletionStage<Void> reportProgress(List<PartitionProgress> progress);

    /**
     * Like {@link #reportProgress}, for retention. A report replaces any other of the same or an older leader epoch.
     */
    CompletionStage<Void> reportRetention(List<RetentionReport> reports);

    /** Calls {@code hint} when the metadata may have changed. A hint only prompts an early poll, and may be lost. */
    void onChangeHint(Runnable hint);

    /** The marks that this node's calls compare with the store. A missing one starts a new timeline. */
    SeenWriteSequences seenSequences();

    /** The hints that this node's lease renewals update. By default there are none. */
    default PollHints pollHints() {
        return new PollHints();
    }

    /** Reports the store's own problems and risks, as of its latest response. */
    default void report(AlertSink alerts) {}

    /** The database's latest error in any statement of this node, or null if there has been none for a minute. */
    default @Nullable String recentError() {
        return null;
    }
}
