package io.rowlock.broker.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.quota.RequestMeter;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.broker.partition.InternalBatch;
import io.rowlock.log.producer.ProducerMemory;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Relays a source under one claim, in rounds: settle the last batches, retry parked rows, read rows, store new batches, and send them. After any
 * failure the session is dropped, and a new one starts from what the source has stored. Confined to the relay's thread.
 */
final class RelaySession {
    private static final System.Logger LOG = System.getLogger(RelaySession.class.getName());

    private static final int READ_ROWS_MAX = 5_000;

    /** A full read normally fits into one batch of the default {@code max.message.bytes}. */
    private static final int READ_BYTES_MAX = 768 * 1024;

    /** Less than a read takes, so that a large number of overdue records does not delay the rows of {@code produce}. */
    private static final int DUE_ROWS_MAX = 3_000;

    private static final int DUE_BYTES_MAX = 512 * 1024;

    private static final int READ_LANES_MAX = 16;

    /** Another node may have a working connection to a leader that this one cannot reach. */
    private static final Duration UNREACHABLE_MAX = Duration.ofSeconds(20);

    /** The result of a round. */
    enum Activity {
        NONE,
        SOME,
        /** It has sent new rows, so others are likely to follow. */
        ROWS,
        /** More rows are waiting. */
        BACKLOG
    }

    private final String name;
    private final OutboxSource source;
    private final SourceLease lease;
    private final RelayPace pace;
    private final RelayEnvironment environment;
    private final Executor thread;
    private final LongAdder relayedRows;
    private final Supplier<Map<Long, Duration>> intakeLags;
    private final RelayPartitions relayPartitions;
    private final LeaderClient leaders;
    private final ParkingCheck rejections;
    private final PositionRewind positions;
    private final ExpiringPublications publications;
    private final RowOrder order = new RowOrder();
    private final BacklogTopics backlog = new BacklogTopics();
    private final ParkedRetries retries;

    /** Each round takes the next epoch, and a new producer id once the epochs are used up. */
    private long producerId = RecordBatch.NO_PRODUCER_ID;

    private short producerEpoch = Short.MAX_VALUE;

    private OutboxSource.Poll polled = new OutboxSource.Poll(true, null, false);
    private long polledNanos;

    /** Whether the last round ended with {@link Activity#ROWS}. */
    private boolean sentRows;

    RelaySession(
            String name,
            OutboxSource source,
            long token,
            RelayPace pace,
            RelayEnvironment environment,
            Executor thread,
            LongAdder relayedRows,
            Supplier<Map<Long, Duration>> intakeLags) {
        this.intakeLags = intakeLags;
        this.name = name;
        this.source = source;
        this.pace = pace;
        this.lease = new SourceLease(source, token, pace.lease, environment.clock(), thread);
        this.environment = environment;
        this.thread = thread;
        this.relayedRows = relayedRows;
        this.relayPartitions = new RelayPartitions(environment.clock(), environment.autoCreation());
        this.leaders = new LeaderClient(environment, pace.appends, thread);
        this.positions = new PositionRewind(name, source, environment, thread);
        this.publications = new ExpiringPublications(source, environment);
        MissingTopics missing = new MissingTopics(source, environment);
        this.rejections = new ParkingCheck(missing, environment, thread);
        this.retries = new ParkedRetries(source.parked(), order, missing, environment, thread);
    }

    /** Loads the unfinished work. After the refresh, a topic that the image lacks has been deleted. */
    CompletionStage<Void> start() {
        return source.unfinished()
                .thenComposeAsync(
                        work -> {
                            if (work.batches().isEmpty() && work.lanes().isEmpty()) {
                                return CompletableFuture.<Void>completedFuture(null);
                            }
                            return environment.refresh().get().thenComposeAsync(any -> resume(work), thread);
                        },
                        thread);
    }

    private CompletionStage<Void> resume(OutboxSource.Unfinished work) {
        OutboxChanges moves = new OutboxChanges();
        List<StoredBatch> batches =
                LinkedTopics.adopt(work.batches(), environment.image().get(), moves);
        return write(moves).thenRun(() -> {
            for (PartitionId lane : work.lanes()) {
                if (RowOrder.isWaitingLane(lane)) {
                    order.setFirstId(lane, Long.MIN_VALUE);
                } else {
                    relayPartitions.get(lane).setHasHeldRows(true);
                }
            }
            batches.forEach(this::resume);
        });
    }

    /** Checks a stored batch again, because the source's owner can write anything to its tables. */
    private void resume(StoredBatch batch) {
        MetadataImage image = environment.image().get();
        TopicInfo topic = image.topic(batch.partition().topicId());
        long now = environment.clock().monotonicNanos();
        RelayPartition relayPartition = relayPartitions.get(batch.partition());
        relayPartition.resume(batch, new byte[0], now);
        if (topic == null || batch.rows().isEmpty()) {
            relayPartition.giveUp(RelayPartition.TOPIC_DELETED);
            return;
        }
        for (OutboxRow row : batch.rows()) {
            OutboxRow.Defect defect = row.defect();
            if (defect != null) {
                relayPartition.giveUp("its batch cannot be loaded: " + defect.message());
                return;
            }
        }
        TopicRights rights = new TopicRights(environment.authorizer());
        if (TopicNames.isInternal(topic.name())
                || !batch.rows().stream().allMatch(row -> rights.mayWrite(row.principal(), topic.name()))) {
            if (RestoreLock.isLocked(image)) {
                throw new IllegalStateException("the restored ACLs are not confirmed yet");
            }
            relayPartition.giveUp("its batch may no longer be written to topic " + topic.name());
            return;
        }
        // The batch was valid when it was stored, and may be in the log. A schema that was deleted since must not park
        // it.
        InternalBatch encoded = new BatchEncoder(
                        environment.settings().apply(topic).withoutSchemaCheck(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        environment.clock().wallMillis())
                .encode(batch.rows());
        relayPartition.resume(batch, encoded.bytes(), now);
        if (encoded.invalid() != null) {
            relayPartition.giveUp(
                    "its batch is no longer valid: " + encoded.invalid().message());
        }
    }

    CompletionStage<Activity> round() {
        boolean expectsRows = sentRows;
        sentRows = false;
        if (relayPartitions.isAnyUnreachableFor(UNREACHABLE_MAX)) {
            throw new IllegalStateException(
                    "a partition's leader has been unreachable for " + UNREACHABLE_MAX.toSeconds() + " s");
        }
        ParkingCheck.Checked checked = rejections.checked();
        MetadataImage image = environment.image().get();
        retries.onRoundBegan(image);
        OutboxChanges settled = new OutboxChanges();
        int confirmed = relayPartitions.settle(settled, image);
        return positions
                .applyNew(image)
                .thenCompose(rewound -> write(settled))
                .thenCompose(written -> {
                    relayedRows.add(confirmed);
                    return hasRoom()
                            ? retries.next(image, pace.scale(READ_ROWS_MAX / 2), pace.scale(READ_BYTES_MAX / 2))
                            : CompletableFuture.completedFuture(new OutboxChanges());
                })
                .thenCompose(returned -> write(returned).thenCompose(written -> {
                    BatchPlan plan = new BatchPlan(environment, relayPartitions, order, checked, image);
                    if (returned.isEmpty() && hasRoom() && backlog.beginRead()) {
                        return relayOthers(plan);
                    }
                    // The plan must see the returned rows, and several lanes could fill a read before the main queue.
                    return pollAndRelay(plan, returned.isEmpty() ? READ_LANES_MAX : 1, expectsRows, !settled.isEmpty())
                            .thenApply(activity -> returned.isEmpty() && !(retries.isPassing() && hasRoom())
                                    ? activity
                                    : Activity.BACKLOG);
                }));
    }

    /** It also reads those topics' lanes, because a lane's rows are sent only as far as the read has seen the main queue. */
    private CompletionStage<Activity> relayOthers(BatchPlan plan) {
        Set<String> leftOut = backlog.topics();
        List<PartitionId> lanes = relayPartitions.takeReadable(READ_LANES_MAX, lane -> !isOf(leftOut, lane));
        return source.readOthers(lanes, leftOut, pace.scale(READ_ROWS_MAX), pace.scale(READ_BYTES_MAX))
                .thenComposeAsync(others -> relay(plan, lanes, others.rows(), others.endId(), true), thread)
                .thenApply(activity -> Activity.BACKLOG);
    }

    private boolean isOf(Set<String> topics, PartitionId lane) {
        TopicInfo topic = environment.image().get().topic(lane.topicId());
        return topic != null && topics.contains(topic.name());
    }

    private boolean hasRoom() {
        return relayPartitions.pendingBytes() <= OutboxSource.PENDING_MEMORY_MAX;
    }

    private CompletionStage<Activity> pollAndRelay(
            BatchPlan plan, int lanesMax, boolean expectsRows, boolean settledAny) {
        boolean hasRoom = hasRoom();
        // A lane keeps its position until its rows have arrived.
        // Otherwise each slow read would be discarded.
        Set<String> behind = backlog.topics();
        List<PartitionId> readLanes =
                relayPartitions.takeReadable(hasRoom ? lanesMax : 0, lane -> behind.isEmpty() || isOf(behind, lane));
        leaders.sendInBackground(relayPartitions.toRetry(readLanes));
        if (!hasRoom) {
            return CompletableFuture.completedFuture(Activity.SOME);
        }
        long now = environment.clock().monotonicNanos();
        // A poll is the most expensive call here, and only scheduled records depend on it.
        if (expectsRows && now - polledNanos < PollTimer.INTERVAL_MIN.toNanos()) {
            return readAndRelay(plan, readLanes, true, settledAny);
        }
        polledNanos = now;
        return source.poll(pace.scale(DUE_ROWS_MAX), pace.scale(DUE_BYTES_MAX), intakeLags.get())
                .thenComposeAsync(
                        poll -> {
                            polled = poll;
                            return readAndRelay(plan, readLanes, poll.hasRows(), settledAny);
                        },
                        thread);
    }

    private CompletionStage<Activity> readAndRelay(
            BatchPlan plan, List<PartitionId> readLanes, boolean mayHaveRows, boolean settledAny) {
        long began = environment.clock().monotonicNanos();
        CompletionStage<List<OutboxRow>> read = mayHaveRows || !readLanes.isEmpty()
                ? source.read(readLanes, pace.scale(READ_ROWS_MAX), pace.scale(READ_BYTES_MAX))
                : CompletableFuture.completedFuture(List.of());
        return read.thenComposeAsync(
                rows -> {
                    Duration time = Duration.ofNanos(environment.clock().monotonicNanos() - began);
                    return relay(plan, readLanes, rows, Long.MAX_VALUE, settledAny)
                            .thenApply(activity -> {
                                pace.onRead(time);
                                return activity;
                            });
                },
                thread);
    }

    /** See {@link ParkedRetries#listed}. */
    List<ParkedRow> parkedRows() {
        return retries.listed();
    }

    /** The result of the latest poll. */
    OutboxSource.Poll polled() {
        return polled;
    }

    private CompletionStage<Activity> relay(
            BatchPlan plan, List<PartitionId> readLanes, List<OutboxRow> rows, long endId, boolean settledAny) {
        return publications.among(rows, plan.image).thenCompose(expiring -> {
            plan.expiringPublications.addAll(expiring);
            return route(plan, readLanes, rows, endId, settledAny);
        });
    }

    private CompletionStage<Activity> route(
            BatchPlan plan, List<PartitionId> readLanes, List<OutboxRow> rows, long endId, boolean settledAny) {
        Map<Optional<PartitionId>, List<OutboxRow>> parts =
                rows.stream().collect(Collectors.groupingBy(row -> Optional.ofNullable(row.lane())));
        boolean truncated = OutboxRow.memoryBytes(rows) >= OutboxSource.READ_MEMORY_MAX;
        // A truncated read says nothing about the rest of its last lane, or about later lanes.
        PartitionId lastLane = truncated ? rows.get(rows.size() - 1).lane() : null;
        List<PartitionId> readToEnd = readLanes.stream()
                .takeWhile(id -> !id.equals(lastLane))
                .filter(id -> !isFull(parts.getOrDefault(Optional.of(id), List.of())))
                .toList();
        List<OutboxRow> main = parts.getOrDefault(Optional.empty(), List.of());
        backlog.onRead(main, truncated || isFull(main));
        // A long lane must lose rows faster than the main queue refills it, or every row of a backlog would pass
        // through it.
        int deferred = readToEnd.size() < readLanes.size() && isFull(main) ? main.size() / 2 : 0;
        Set<RelayPartition> targets =
                plan.route(rows.subList(0, rows.size() - deferred), readToEnd, truncated || isFull(main), endId);
        boolean more = truncated
                || Duration.ZERO.equals(polled.untilDue())
                || parts.values().stream().anyMatch(this::isFull)
                || readLanes.size() == READ_LANES_MAX;
        long now = environment.clock().monotonicNanos();
        CompletionStage<Void> sent = targets.isEmpty()
                ? write(plan.changes)
                : leaders.sendAndWait(targets.stream()
                                .filter(relayPartition ->
                                        !relayPartition.isBlocked() && relayPartition.needsRequest(now))
                                .filter(relayPartition -> !readLanes.contains(relayPartition.id))
                                .toList())
                        .thenComposeAsync(positioned -> storeAndSend(plan), thread);
        return sent.thenApplyAsync(
                done -> {
                    rejections.forget(plan.changes);
                    retries.onUndecided(plan.undecided);
                    boolean checking = rejections.check(plan.undecided, plan.topicsToCreate);
                    if (plan.changes.isEmpty()) {
                        return settledAny || checking ? Activity.SOME : Activity.NONE;
                    }
                    sentRows = !more && !plan.changes.batches().isEmpty();
                    return more ? Activity.BACKLOG : sentRows ? Activity.ROWS : Activity.SOME;
                },
                thread);
    }

    private boolean isFull(List<OutboxRow> part) {
        return part.size() >= pace.scale(READ_ROWS_MAX)
                || part.stream().mapToLong(OutboxRow::size).sum() >= pace.scale(READ_BYTES_MAX);
    }

    private void nextEpoch() {
        // Kafka's clients never use the highest epoch.
        if (producerEpoch < Short.MAX_VALUE - 1) {
            producerEpoch++;
        } else {
            // The id is random, because a restored metadata store could allocate one again.
            producerId = ProducerMemory.FIRST_RELAY_ID + (environment.random().nextLong() >>> 3);
            producerEpoch = 0;
        }
    }

    private CompletionStage<Void> storeAndSend(BatchPlan plan) {
        nextEpoch();
        List<BatchPlan.NewBatch> batches = plan.formBatches(producerId, producerEpoch);
        return write(plan.changes).thenCompose(stored -> {
            long now = environment.clock().monotonicNanos();
            for (BatchPlan.NewBatch each : batches) {
                each.relayPartition().begin(each.batch(), each.bytes(), now);
                each.relayPartition().throttle(charge(each.batch().rows()), now);
            }
            List<RelayPartition> ready =
                    batches.stream().map(BatchPlan.NewBatch::relayPartition).toList();
            leaders.sendInBackground(
                    ready.stream().filter(RelayPartition::isSlow).toList());
            return leaders.sendAndWait(ready.stream()
                    .filter(relayPartition -> !relayPartition.isSlow())
                    .toList());
        });
    }

    /** Charges rows to their principals' {@code producer_byte_rate}, and returns the longest throttle time. */
    private Duration charge(List<OutboxRow> rows) {
        Map<Principal, Integer> bytes = new LinkedHashMap<>();
        rows.forEach(row -> bytes.merge(row.principal(), row.size(), Integer::sum));
        Duration longest = Duration.ZERO;
        for (Map.Entry<Principal, Integer> each : bytes.entrySet()) {
            RequestMeter meter = environment.quotas().meter(each.getKey(), "rowlock-outbox-" + name);
            if (meter != null) {
                meter.onRequest(new ProduceRequest(), each.getValue());
                longest = Collections.max(List.of(longest, meter.throttleTime()));
            }
        }
        return longest;
    }

    private CompletionStage<Void> write(OutboxChanges changes) {
        return lease.write(changes).thenRun(() -> {
            retries.onWritten(changes);
            if (!changes.parked().isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Parked {0} rows of outbox {1}, which rowlock.v_outbox_parked lists. The first reason: {2}",
                        changes.parked().size(),
                        name,
                        changes.parked().get(0).message());
            }
        });
    }

    /** Ends the session between two rounds: settles its batches and releases the lease. */
    CompletionStage<Boolean> finish() {
        OutboxChanges settled = new OutboxChanges();
        relayedRows.add(relayPartitions.settle(settled, environment.image().get()));
        return lease.release(settled);
    }

    /** Releases the lease after a failure, when the session's memory may differ from the source. */
    CompletionStage<Boolean> abandon() {
        return lease.release(new OutboxChanges());
    }
}
