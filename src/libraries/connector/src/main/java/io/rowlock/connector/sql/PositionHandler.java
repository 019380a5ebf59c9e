package io.rowlock.connector.sql;

import static io.rowlock.connector.sql.PartitionClaims.ids;
import static io.rowlock.connector.sql.PartitionClaims.stillAssigned;

import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.commit.ChannelCommitter;
import io.rowlock.connector.commit.DeliveredRecord;
import io.rowlock.connector.commit.PartitionAckTracker;
import io.rowlock.connector.commit.Redelivery;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.sql.RecordClaim.State;
import io.rowlock.connector.support.HeaderText;
import io.rowlock.connector.support.Timers;
import io.rowlock.positions.Original;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Replay;
import io.rowlock.positions.Rewinds;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commit strategy of an exactly-once consumer. It starts each partition at its position, rewinds it after a transaction that did
 * not commit, and mirrors the positions of an application's database to the group. Confined to the client's event loop, except for
 * {@link #claim}, {@link #forget}, {@link #hiddenFailure}, {@link #finishIfCommitted} and the methods of {@link Redelivery}.
 */
public final class PositionHandler implements CommitHandler, Redelivery {

    private static final System.Logger LOG = System.getLogger(PositionHandler.class.getName());

    /** About 6 s of backoff. */
    private static final int FAILURES_UNTIL_STALL = 6;

    private final ExactlyOnce channel;
    private final String group;

    /** Differs from {@link #group} for the consumer of a retry topic. */
    private final String channelGroup;

    private final RewindWatch rewinds;
    private final Executor loop;
    private final java.util.function.Consumer<Throwable> failChannel;
    private final Map<TopicPartition, PartitionClaims> partitions = new ConcurrentHashMap<>();
    private final PositionOffsets offsets;
    private @Nullable ChannelCommitter committer;
    /** The transactions that pass failed records run one at a time. */
    private CompletableFuture<?> lastPass = CompletableFuture.completedFuture(null);

    public PositionHandler(
            ExactlyOnce channel,
            String channelGroup,
            ConsumerConfig consumer,
            RowlockClient client,
            java.util.function.Consumer<Throwable> failChannel) {
        this.channel = channel;
        this.group = Objects.requireNonNull(consumer.group()).id();
        this.loop = client.eventLoop();
        this.offsets = new PositionOffsets(channel.database, consumer, client.admin(), loop);
        this.channelGroup = channelGroup;
        this.rewinds = new RewindWatch(channel.database, client.admin(), loop);
        this.failChannel = failChannel;
    }

    /** Sets the committer that calls this handler. Call it before the consumer starts. */
    public void attach(ChannelCommitter owner) {
        committer = owner;
    }

    @Override
    public List<Blockage> blockages() {
        return partitions.values().stream()
                .flatMap(each -> Stream.ofNullable(each.blockage()))
                .toList();
    }

    /** Says why a partition has waited for the database for some time. */
    public Optional<String> stall() {
        return partitions.values().stream()
                .filter(each -> !each.isActive())
                .map(each -> each.stall)
                .filter(Objects::nonNull)
                .findAny();
    }

    private ChannelCommitter committer() {
        return Objects.requireNonNull(committer);
    }

    /**
     * Returns the metadata for a record's message. Call it in offset order, from one thread.
     *
     * @param tracker identifies the assignment or rewind under which the record was fetched
     */
    public RecordClaim claim(PartitionAckTracker tracker, IncomingRecord record) {
        PartitionClaims partition = partitions.get(record.topicPartition());
        if (partition == null || partition.tracker != tracker || !partition.isActive()) {
            partition = new PartitionClaims(
                    channel.database, group, record.topicPartition(), tracker, PartitionClaims.NO_OFFSET, null);
        }
        RecordClaim claim = partition.add(record, copyOf(record));
        channel.claims.put(record, claim);
        return claim;
    }

    private RecordClaim.@Nullable Copy copyOf(IncomingRecord record) {
        Original original = group.equals(channelGroup)
                ? Original.ofRedriven(record.topic(), name -> HeaderText.first(record, name))
                : Original.of("delayed-retry-", name -> HeaderText.first(record, name));
        return original == null ? null : new RecordClaim.Copy(channelGroup, original);
    }

    /** Divides a batch where a {@link Replay} begins or ends. */
    public List<List<IncomingRecord>> transactionsOf(List<IncomingRecord> batch) {
        List<List<IncomingRecord>> parts = new ArrayList<>();
        boolean hasLastSent = false;
        for (IncomingRecord record : batch) {
            PartitionClaims partition = partitions.get(record.topicPartition());
            boolean hasSent = partition != null && partition.hasSent(record);
            if (parts.isEmpty() || hasSent != hasLastSent) {
                parts.add(new ArrayList<>());
            }
            parts.get(parts.size() - 1).add(record);
            hasLastSent = hasSent;
        }
        return parts;
    }

    /** Reads the partitions again whose stored position was moved back. */
    public void checkForRewind(Consumer consumer) {
        rewinds.poll(partitions.values(), rewound -> {
            if (!rewound.isEmpty()) {
                LOG.log(Level.INFO, "Channel {0} replays {1} after a rewind", channel.name, ids(rewound));
                reload(consumer, withOpenBatches(rewound), each -> false, 0)
                        .subscribe()
                        .with(done -> {}, failChannel);
            }
        });
    }

    /** Drops the claim of a record that is not delivered again, because its partition was revoked or rewound. */
    public void forget(IncomingRecord record) {
        channel.claims.remove(record);
    }

    /** Lets {@link #failed} pass a record that is not for this channel, although the channel repeats its failures. */
    public void skip(IncomingRecord record) {
        RecordClaim claim = channel.claims.get(record);
        if (claim != null) {
            claim.isSkipped = true;
        }
    }

    /** Returns at once, because the database may be down for longer than a rebalance may take. */
    @Override
    public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> added) {
        consumer.pause(added);
        load(
                consumer,
                added.stream()
                        .map(id -> track(id, PartitionClaims.NO_OFFSET, null))
                        .toList(),
                0);
        return Uni.createFrom().voidItem();
    }

    private PartitionClaims track(TopicPartition id, long rewindOffset, @Nullable Blockage blockage) {
        PartitionAckTracker tracker =
                Objects.requireNonNull(committer().partitions().get(id));
        PartitionClaims partition = new PartitionClaims(channel.database, group, id, tracker, rewindOffset, blockage);
        partitions.put(id, partition);
        return partition;
    }

    /** Reads the positions of paused partitions, and resumes them there. */
    private void load(Consumer consumer, List<PartitionClaims> paused, int failures) {
        Set<TopicPartition> ids = ids(stillAssigned(paused));
        if (ids.isEmpty()) {
            return;
        }
        offsets.load(consumer, stillAssigned(paused))
                .chain(starts -> channel.database
                        .inOwnTransaction(session -> Rewinds.load(
                                session, paused.stream().map(each -> each.key).toList()))
                        .map(replays -> Map.entry(starts, replays)))
                .emitOn(loop)
                .subscribe()
                .with(
                        loaded -> stillAssigned(paused)
                                .forEach(each -> resume(
                                        consumer,
                                        each,
                                        loaded.getKey().get(each.id),
                                        loaded.getValue().getOrDefault(each.key, Replay.NONE))),
                        failure -> {
                            if (SqlFailures.isPermanent(failure)) {
                                failChannel.accept(failure);
                            } else if (!stillAssigned(paused).isEmpty()) {
                                LOG.log(
                                        Level.WARNING,
                                        "Channel {0} failed to load the positions of {1}, and retries: {2}",
                                        channel.name,
                                        ids,
                                        failure);
                                paused.forEach(each -> each.countFailedLoad(failure));
                                if (failures >= FAILURES_UNTIL_STALL) {
                                    paused.forEach(each -> each.stall = "cannot load its positions: " + failure);
                                }
                                loadLater(consumer, paused, failures + 1);
                            }
                        });
    }

    private void loadLater(Consumer consumer, List<PartitionClaims> paused, int failures) {
        long delay = Positions.backoffMillis(failures);
        Runnable retry = () -> {
            // The loop of a closed channel accepts no tasks.
            if (!stillAssigned(paused).isEmpty()) {
                loop.execute(() -> load(consumer, paused, failures));
            }
        };
        var unused = Timers.SCHEDULER.schedule(retry, delay, TimeUnit.MILLISECONDS);
    }

    /** Seeks to the committed offset and not to its number, so that its leader epoch reveals a truncation. */
    private static void resume(
            Consumer consumer, PartitionClaims partition, @Nullable OffsetAndMetadata start, Replay replay) {
        partition.activate(start == null ? 0 : start.offset(), start == null ? -1 : start.leaderEpoch(), replay);
        consumer.seek(
                partition.id,
                start == null && partition.rewindOffset != PartitionClaims.NO_OFFSET
                        ? StartOffset.at(partition.rewindOffset)
                        : StartOffset.committed());
        consumer.resume(Set.of(partition.id));
    }

    /** Returns why an acknowledged record has failed nevertheless, or null. Its method has run, and its transaction has not committed. */
    public @Nullable Throwable hiddenFailure(IncomingRecord record) {
        RecordClaim claim = channel.claims.get(record);
        return claim != null && claim.state == State.UNCOMMITTED && claim.wasNew && claim.problem == null
                ? Objects.requireNonNullElseGet(claim.failure, () -> Rollbacks.marked(null))
                : null;
    }

    /** With a problem the method's body never ran. For example, the transaction timed out behind a zombie's lock. */
    @Override
    public boolean takesOver(IncomingRecord record, Throwable reason) {
        RecordClaim claim = channel.claims.get(record);
        if (claim == null) {
            return false;
        }
        claim.failure = reason;
        Blockage blockage = claim.partition.blockage();
        return claim.problem != null
                || !claim.partition.isActive()
                || SqlFailures.isTransient(
                        reason,
                        blockage == null || (!channel.isBatch && blockage.offset() != record.offset())
                                ? 0
                                : blockage.ownFailures());
    }

    @Override
    public Uni<Void> retry(Consumer consumer, DeliveredRecord delivery, IncomingRecord record, Throwable reason) {
        return Uni.createFrom().voidItem().emitOn(loop).chain(() -> {
            delivery.release();
            RecordClaim claim = channel.claims.remove(record);
            return claim == null || !claim.partition.isActive()
                    ? Uni.createFrom().voidItem()
                    : rewind(consumer, claim.partition, claim.problem, reason);
        });
    }

    /** Does what {@link #done} does if that needs nothing from the event loop, and returns whether it has. */
    public boolean finishIfCommitted(IncomingRecord record) {
        RecordClaim claim = channel.claims.get(record);
        // A failed record behind it waits for a transaction that passes it.
        return claim != null
                && claim.state == State.COMMITTED
                && claim.partition.leadingFailures().isEmpty()
                && channel.claims.remove(record, claim);
    }

    @Override
    public Uni<Void> done(Consumer consumer, IncomingRecord record) {
        RecordClaim claim = channel.claims.remove(record);
        if (claim == null || !claim.partition.isActive()) {
            return Uni.createFrom().voidItem();
        }
        return switch (claim.state) {
            case COMMITTED, FAILED -> passFailures(consumer, claim.partition);
            case UNCOMMITTED -> rewind(consumer, claim.partition, claim.problem, null);
            case DELIVERED ->
                Uni.createFrom()
                        .failure(new IllegalStateException(record + " was acknowledged outside the @Transactional"
                                + " method of exactly-once channel " + channel.name
                                + ". Remove the interceptor or decorator that acknowledges it"));
        };
    }

    @Override
    public Uni<Void> failed(Consumer consumer, IncomingRecord record) {
        RecordClaim claim = channel.claims.remove(record);
        if (claim == null || !claim.partition.isActive()) {
            return Uni.createFrom().voidItem();
        }
        if (channel.repeatsFailures && !claim.isSkipped) {
            return rewind(consumer, claim.partition, null, claim.failure);
        }
        claim.state = State.FAILED;
        return passFailures(consumer, claim.partition);
    }

    /** Advances the position past the failed records that are next. Those behind an open record wait for its transaction. */
    private Uni<Void> passFailures(Consumer consumer, PartitionClaims partition) {
        if (partition.leadingFailures().isEmpty()) {
            return Uni.createFrom().voidItem();
        }
        CompletableFuture<Void> pass =
                lastPass.thenCompose(before -> passNow(consumer, partition).subscribeAsCompletionStage());
        // The caller receives the failure, which must not end later passes.
        lastPass = pass.handle((done, failure) -> true);
        return Uni.createFrom().completionStage(pass);
    }

    private Uni<Void> passNow(Consumer consumer, PartitionClaims partition) {
        List<RecordClaim> failed = partition.leadingFailures();
        if (failed.isEmpty() || !partition.isActive()) {
            return Uni.createFrom().voidItem();
        }
        return channel.database
                .inOwnTransaction(session -> RecordClaim.advance(session, failed))
                .emitOn(loop)
                .onItemOrFailure()
                .transformToUni((isNew, failure) -> {
                    if (failure != null) {
                        return rewind(consumer, partition, failure, null);
                    }
                    failed.forEach(claim -> claim.state = State.COMMITTED);
                    return passNow(consumer, partition);
                });
    }

    /**
     * Drops the fetched records of a partition, and reads them again after a backoff. Fails for a permanent {@code problem}. In batch
     * mode it rewinds all partitions with open claims, because their prefetched batches cannot be processed in part.
     *
     * @param problem why the position could not advance
     * @param failure why the method has failed
     */
    private Uni<Void> rewind(
            Consumer consumer, PartitionClaims partition, @Nullable Throwable problem, @Nullable Throwable failure) {
        if (problem != null && isPermanent(partition, problem)) {
            return Uni.createFrom().failure(problem);
        }
        if (!partition.isActive()) {
            return Uni.createFrom().voidItem();
        }
        Throwable cause = problem != null
                ? problem
                : Objects.requireNonNullElseGet(
                        failure, () -> new IllegalStateException("The transaction did not commit"));
        Blockage blockage = partition.countFailure(cause);
        LOG.log(
                Level.WARNING,
                "Channel {0} reads {1} again from offset {2,number,#}: {3}",
                channel.name,
                partition.id,
                partition.firstOpenOffset(),
                blockage.cause());
        List<PartitionClaims> affected = withOpenBatches(List.of(partition));
        // A failure of the method belongs to one record once its batch is split, and the other partitions need not
        // wait.
        boolean blocksAll = problem != null || SqlFailures.isTransient(cause);
        affected.stream().filter(each -> blocksAll && each != partition).forEach(each -> each.countFailure(cause));
        return reload(consumer, affected, each -> blocksAll || each.id.equals(partition.id), blockage.attempts());
    }

    private List<PartitionClaims> withOpenBatches(List<PartitionClaims> some) {
        return channel.isBatch
                ? partitions.values().stream()
                        .filter(each -> some.contains(each) || each.firstOpenOffset() != PartitionClaims.NO_OFFSET)
                        .toList()
                : some;
    }

    /** @param waits selects the partitions that are loaded after the backoff for {@code attempts} */
    private Uni<Void> reload(
            Consumer consumer, List<PartitionClaims> affected, Predicate<PartitionClaims> waits, int attempts) {
        affected.forEach(PartitionClaims::deactivate);
        consumer.pause(ids(affected));
        // The pause is a task on the loop. The new trackers must follow it, or they would admit records from before the
        // seek.
        return Uni.createFrom().voidItem().emitOn(loop).invoke(() -> {
            List<PartitionClaims> old = stillAssigned(affected);
            committer().restart(ids(old));
            // The lag then counts from the blocked record. The load seeks again.
            old.stream()
                    .filter(each -> each.firstOpenOffset() != PartitionClaims.NO_OFFSET)
                    .forEach(each -> consumer.seek(each.id, StartOffset.at(each.firstOpenOffset())));
            Map<Boolean, List<PartitionClaims>> byWait = old.stream()
                    .map(each -> track(
                            each.id,
                            each.hasChangedTopic() ? PartitionClaims.NO_OFFSET : each.firstOpenOffset(),
                            each.blockage()))
                    .collect(Collectors.partitioningBy(waits));
            loadLater(consumer, byWait.getOrDefault(true, List.of()), Math.max(1, attempts));
            load(consumer, byWait.getOrDefault(false, List.of()), 0);
        });
    }

    /** After a change of the topic, the next load drops the old topic's records, and it or the relay can move the position. */
    private static boolean isPermanent(PartitionClaims partition, Throwable problem) {
        Blockage blockage = partition.blockage();
        return SqlFailures.isChangedTopic(problem)
                ? partition.hasChangedTopic() && blockage != null && blockage.isLasting()
                : SqlFailures.isPermanent(problem);
    }

    @Override
    public Uni<Void> commitDue(Consumer consumer) {
        return mirror(consumer, partitions.keySet());
    }

    private Uni<Void> mirror(Consumer consumer, Set<TopicPartition> ids) {
        return offsets.mirror(
                consumer,
                partitions.values().stream()
                        .filter(each -> ids.contains(each.id))
                        .toList());
    }

    @Override
    public Uni<Void> revoked(Consumer consumer, Set<TopicPartition> removed) {
        Uni<Void> lastMirror = mirror(consumer, removed);
        return lost(consumer, removed).chain(() -> lastMirror);
    }

    @Override
    public Uni<Void> lost(Consumer consumer, Set<TopicPartition> removed) {
        for (TopicPartition id : removed) {
            PartitionClaims partition = partitions.remove(id);
            if (partition != null) {
                partition.deactivate();
            }
        }
        return Uni.createFrom().voidItem();
    }
}
