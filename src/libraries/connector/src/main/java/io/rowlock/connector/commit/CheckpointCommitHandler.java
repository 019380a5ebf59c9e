package io.rowlock.connector.commit;

import io.rowlock.client.Admin;
import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CheckpointStore;
import io.rowlock.connector.CheckpointStore.Checkpoint;
import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.commit.CheckpointedPartition.Snapshot;
import io.rowlock.connector.serde.DefaultSerde;
import io.rowlock.connector.support.Timers;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code commit-strategy=checkpoint}: saves each partition's offset together with the application's state,
 * so that both resume from the same record. It also commits the offsets to the group, for lag monitoring. Thread-safe.
 */
public final class CheckpointCommitHandler<S> implements CommitHandler {

    private static final System.Logger LOG = System.getLogger(CheckpointCommitHandler.class.getName());

    private static final String TAG = "checkpoint of ";

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

    private final CheckpointStore store;
    private final Class<S> type;
    private @Nullable Admin admin;
    private java.util.function.Consumer<Throwable> failChannel = failure -> {};
    private final Map<TopicPartition, CheckpointedPartition<S>> partitions = new ConcurrentHashMap<>();
    /** The most recent save. Guarded by this. */
    private CompletionStage<@Nullable Void> lastSave = CompletableFuture.completedStage(null);

    public CheckpointCommitHandler(CheckpointStore store, Class<S> type) {
        this.store = store;
        this.type = type;
    }

    /** Call it before the consumer starts. The receiver learns of a checkpoint that cannot be used. */
    public void attach(Admin cluster, java.util.function.Consumer<Throwable> receiver) {
        admin = cluster;
        failChannel = receiver;
    }

    /** Pauses the partitions until their state is loaded, because processing without it would give wrong results. */
    @Override
    public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> added) {
        consumer.pause(added);
        return Uni.createFrom()
                .deferred(() -> store.load(added))
                .call(found -> requireSameTopics(consumer, found))
                .call(found -> requireNoneMissing(consumer, added, found))
                .onFailure(CheckpointCommitHandler::isRetried)
                .invoke(failure -> LOG.log(
                        System.Logger.Level.WARNING,
                        "Failed to load the checkpoints of " + added + "; retrying",
                        failure))
                .onFailure(CheckpointCommitHandler::isRetried)
                .retry()
                .withBackOff(INITIAL_BACKOFF, MAX_BACKOFF)
                .withExecutor(Timers.SCHEDULER)
                .indefinitely()
                .invoke(found -> {
                    for (TopicPartition each : added) {
                        Checkpoint checkpoint = found.get(each);
                        partitions.put(each, new CheckpointedPartition<>(each, toSnapshot(checkpoint)));
                        if (checkpoint != null) {
                            consumer.seek(each, StartOffset.at(checkpoint.offset()));
                        } else {
                            LOG.log(
                                    System.Logger.Level.INFO,
                                    "{0} has no checkpoint, and starts without a state",
                                    each);
                        }
                    }
                    consumer.resume(added);
                })
                .onFailure()
                .invoke(failChannel)
                .replaceWithVoid();
    }

    /** A link's copy has another id too, but it has the same offsets, and the group's commit for the old id. */
    private Uni<?> requireSameTopics(Consumer consumer, Map<TopicPartition, Checkpoint> found) {
        Map<TopicPartition, Checkpoint> identified = new HashMap<>(found);
        identified.values().removeIf(checkpoint -> checkpoint.topicId() == null);
        if (identified.isEmpty()) {
            return Uni.createFrom().voidItem();
        }
        return Objects.requireNonNull(admin)
                .topicIds(identified.keySet().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList())
                .call(ids -> consumer.committed(identified.keySet())
                        .invoke(commits -> identified.forEach((partition, checkpoint) -> {
                            UUID current = ids.get(partition.topic());
                            OffsetAndMetadata commit = commits.get(partition);
                            boolean isCopy = commit != null && commit.metadata().equals(tag(checkpoint.topicId()));
                            if (current != null && !current.equals(checkpoint.topicId()) && !isCopy) {
                                throw new UnusableCheckpointException(
                                        "The checkpoint of " + partition
                                                + " belongs to a deleted topic of that name, and would skip records. Delete the topic's checkpoints",
                                        null);
                            }
                        })));
    }

    /** A tagged offset is committed only after its checkpoint is saved. So the state exists, and this store lacks it. */
    private static Uni<?> requireNoneMissing(
            Consumer consumer, Set<TopicPartition> added, Map<TopicPartition, Checkpoint> found) {
        Set<TopicPartition> missing = new HashSet<>(added);
        missing.removeAll(found.keySet());
        if (missing.isEmpty()) {
            return Uni.createFrom().voidItem();
        }
        return consumer.committed(missing)
                .invoke(commits -> commits.forEach((partition, commit) -> {
                    if (commit.metadata().startsWith(TAG)) {
                        throw new UnusableCheckpointException(
                                "The group has saved a checkpoint of " + partition + " at offset " + commit.offset()
                                        + ", but this store lacks it. Use the store that has it, with a directory that all members share. To start without a state, reset the group's offsets: to earliest for a rebuild, or to where it should continue",
                                null);
                    }
                }));
    }

    private static String tag(@Nullable UUID topicId) {
        return topicId == null ? "" : TAG + topicId;
    }

    private static boolean isRetried(Throwable failure) {
        return !(failure instanceof SerializationException || failure instanceof UnusableCheckpointException);
    }

    private @Nullable Snapshot<S> toSnapshot(@Nullable Checkpoint checkpoint) {
        if (checkpoint == null) {
            return null;
        }
        byte[] state = checkpoint.state();
        return new Snapshot<>(checkpoint.offset(), state == null ? null : type.cast(DefaultSerde.read(state, type)));
    }

    @Override
    public List<Object> metadata(IncomingRecord record) {
        CheckpointedPartition<S> partition = partitions.get(record.topicPartition());
        if (partition == null) {
            return List.of();
        }
        partition.topicId = record.topicId();
        return List.of(partition.deliver(record.offset()));
    }

    @Override
    public Uni<Void> done(Consumer consumer, IncomingRecord record) {
        CheckpointedPartition<S> partition = partitions.get(record.topicPartition());
        return partition != null && partition.complete(record.offset())
                ? save(consumer, List.of(partition))
                : Uni.createFrom().voidItem();
    }

    @Override
    public Uni<Void> failed(Consumer consumer, IncomingRecord record) {
        CheckpointedPartition<S> partition = partitions.get(record.topicPartition());
        if (partition != null) {
            partition.discardState(record.offset());
        }
        return done(consumer, record);
    }

    @Override
    public Uni<Void> commitDue(Consumer consumer) {
        return save(consumer, partitions.values());
    }

    @Override
    public Uni<Void> revoked(Consumer consumer, Set<TopicPartition> removed) {
        List<CheckpointedPartition<S>> gone = removed.stream()
                .filter(partitions::containsKey)
                .map(partitions::get)
                .toList();
        return save(consumer, gone)
                .onTermination()
                .invoke(() -> partitions.keySet().removeAll(removed));
    }

    @Override
    public Uni<Void> lost(Consumer consumer, Set<TopicPartition> removed) {
        partitions.keySet().removeAll(removed);
        return Uni.createFrom().voidItem();
    }

    /** Saves run one at a time, so that an older checkpoint never overwrites a newer one. */
    private synchronized Uni<Void> save(Consumer consumer, Collection<CheckpointedPartition<S>> selected) {
        CompletionStage<@Nullable Void> saving = lastSave.handle((nothing, failure) -> selected)
                .thenCompose(all -> saveNow(consumer, all).subscribeAsCompletionStage());
        lastSave = saving;
        return Uni.createFrom().completionStage(saving);
    }

    private Uni<Void> saveNow(Consumer consumer, Collection<CheckpointedPartition<S>> selected) {
        Map<CheckpointedPartition<S>, Snapshot<S>> due = new HashMap<>();
        Map<TopicPartition, Checkpoint> checkpoints = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (CheckpointedPartition<S> each : selected) {
            Snapshot<S> snapshot = each.unsavedSnapshot();
            if (snapshot != null) {
                S state = snapshot.state();
                due.put(each, snapshot);
                checkpoints.put(
                        each.id(),
                        new Checkpoint(
                                snapshot.offset(), state == null ? null : DefaultSerde.write(state), each.topicId));
                offsets.put(each.id(), new OffsetAndMetadata(snapshot.offset(), -1, tag(each.topicId)));
            }
        }
        return due.isEmpty()
                ? Uni.createFrom().voidItem()
                : store.save(checkpoints)
                        .invoke(() -> due.forEach(CheckpointedPartition::saved))
                        .chain(() -> consumer.commit(offsets).onFailure().recoverWithUni(failure -> {
                            // Consumption resumes from the store, so the group's offsets are only informational.
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "Saved the checkpoints, but failed to commit the offsets {0} to the group: {1}",
                                    offsets,
                                    failure);
                            return Uni.createFrom().voidItem();
                        }));
    }
}
