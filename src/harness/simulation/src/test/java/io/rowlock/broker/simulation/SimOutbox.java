package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.ParkedStore;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.broker.outbox.source.TopicConsumers;
import io.rowlock.testkit.SimProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application's database with an outbox. It has a synchronous standby, and {@code OutboxSourceContract} compares it with the SQL functions. */
public final class SimOutbox {
    private record Lease(String clusterId, int nodeId, long token, long untilMillis, int server) {}

    /** A violation of the rules of {@code rowlock.outbox_poll}, which is planted in this model. */
    public enum MoveBug {
        NONE,
        MOVES_LOCKED_RECORDS,
        MOVES_EARLY
    }

    public record Position(long nextOffset, long updatedAtMillis) {}

    private record Scheduled(OutboxRow row, long dueMillis) {}

    /** The tables at one time. */
    private record Tables(
            TreeMap<Long, OutboxRow> rows,
            Map<Long, Scheduled> scheduled,
            Map<PartitionId, StoredBatch> batches,
            TreeMap<Long, ParkedStore.Loaded> parked,
            @Nullable Lease lease) {}

    public final String name;
    public final SimSinks sinks;
    public MoveBug bug = MoveBug.NONE;

    /** The lasting delay of each response to a relay. */
    public Duration latency = Duration.ZERO;

    /** The rate at which a relay receives rows, or 0 for no limit. */
    public int bytesPerSecond;

    /** The positions of one group in partition 0, by topic. */
    public final Map<String, Position> positions = new TreeMap<>();

    private final SimWorld world;
    private final SimConsumers consumers;
    private TreeMap<Long, OutboxRow> rows = new TreeMap<>();
    private Map<PartitionId, StoredBatch> batches = new LinkedHashMap<>();
    private TreeMap<Long, ParkedStore.Loaded> parked = new TreeMap<>();
    private final Map<Long, ParkReason> discarded = new HashMap<>();

    /** Whether the holder of the claim has listed the parked rows, and so must keep their order. */
    private boolean isOrdered;

    /** The rows that have waited for a parked one. */
    public final Set<Long> waited = new HashSet<>();

    private @Nullable Lease lease;
    private Map<Long, Scheduled> scheduled = new TreeMap<>();

    /** The scheduled records that an open transaction has cancelled. */
    private final Set<Long> locked = new HashSet<>();

    /** The tables before the first asynchronous commit that the standby lacks. */
    private @Nullable Tables replicated;

    private int server;

    /** The partition of each row that has been in a batch. */
    public final Map<Long, Integer> sentTo = new HashMap<>();

    /** When each row was first stored in a batch. */
    public final Map<Long, Long> firstSentMillis = new HashMap<>();

    public SimOutbox(SimWorld world, String name) {
        this.world = world;
        this.name = name;
        this.sinks = new SimSinks(world, () -> commit(List.of()));
        this.consumers = new SimConsumers(world, positions, sinks);
    }

    /** Commits a call of {@code rowlock.schedule}. The record keeps its row id in the outbox. */
    public void schedule(OutboxRow row, long dueMillis) {
        scheduled.put(row.id(), new Scheduled(row, dueMillis));
        replicated = null;
    }

    /** Calls {@code rowlock.cancel}. After a true result, the caller must end the transaction with {@link #endCancel}. */
    public boolean cancel(long id) {
        return scheduled.containsKey(id) && locked.add(id);
    }

    /** Returns whether the transaction has committed. A failover has aborted it. */
    public boolean endCancel(long id, boolean commit) {
        if (!locked.remove(id) || !commit) {
            return false;
        }
        scheduled.remove(id);
        replicated = null;
        return true;
    }

    private OutboxSource.Poll moveDue(int rowsMax, int bytesMax) {
        long now = world.nowMillis() + (bug == MoveBug.MOVES_EARLY ? 200 : 0);
        List<Scheduled> due = scheduled.values().stream()
                .filter(each -> each.dueMillis() <= now)
                .filter(each -> !locked.contains(each.row().id()) || bug == MoveBug.MOVES_LOCKED_RECORDS)
                .sorted(Comparator.comparingLong(Scheduled::dueMillis))
                .toList();
        List<Scheduled> moving = leading(due.stream(), Scheduled::row, rowsMax, bytesMax);
        for (Scheduled each : moving) {
            beginAsynchronousCommit();
            scheduled.remove(each.row().id());
            rows.put(each.row().id(), each.row());
        }
        Duration untilDue = scheduled.values().stream()
                .filter(each -> each.dueMillis() > now && each.dueMillis() <= now + 1_000)
                .map(each -> Duration.ofMillis(each.dueMillis() - now))
                .min(Comparator.naturalOrder())
                .orElse(null);
        boolean isFull = moving.size() >= rowsMax
                || moving.stream().mapToLong(each -> each.row().size()).sum() >= bytesMax;
        return new OutboxSource.Poll(
                rows.values().stream().anyMatch(row -> row.lane() == null),
                isFull ? Duration.ZERO : untilDue,
                !sinks.isEmpty());
    }

    private void beginAsynchronousCommit() {
        if (replicated == null) {
            replicated = new Tables(
                    new TreeMap<>(rows),
                    new TreeMap<>(scheduled),
                    new LinkedHashMap<>(batches),
                    new TreeMap<>(parked),
                    lease);
        }
    }

    public void commit(List<OutboxRow> inserted) {
        inserted.forEach(row -> rows.put(row.id(), row));
        replicated = null;
    }

    /** Promotes the standby, which lacks the last asynchronous commits. */
    public void failOver() {
        server++;
        locked.clear();
        if (replicated != null) {
            world.events.count("failovers that lost relay writes");
            rows = replicated.rows();
            scheduled = replicated.scheduled();
            batches = replicated.batches();
            parked = replicated.parked();
            lease = replicated.lease();
            replicated = null;
        }
    }

    public int waitingRows() {
        return rows.size() + scheduled.size();
    }

    public boolean isEmpty() {
        return rows.isEmpty() && batches.isEmpty() && scheduled.isEmpty();
    }

    @Nullable
    public ParkReason parkReason(long id) {
        ParkedStore.Loaded row = parked.get(id);
        return row == null ? discarded.get(id) : ParkReason.valueOf(row.parked().reason());
    }

    /** Calls {@code rowlock.discard_parked} for each parked row. */
    public void discardParked() {
        if (!parked.isEmpty()) {
            parked.forEach((id, row) ->
                    discarded.put(id, ParkReason.valueOf(row.parked().reason())));
            parked.clear();
            replicated = null;
        }
    }

    private ParkedStore parkedOver(SimStoreConnection connection) {
        return new ParkedStore() {
            private <T> CompletionStage<T> call(Supplier<T> statement) {
                return connection.call(() -> transmit(statement.get(), Stream.empty()));
            }

            @Override
            public void keepOrder() {
                // This model has no rows of earlier releases, so each parked row is ordered.
            }

            @Override
            public CompletionStage<List<ParkedRow>> list() {
                return call(() -> {
                    isOrdered = true;
                    return parked.values().stream().map(Loaded::parked).toList();
                });
            }

            @Override
            public CompletionStage<List<Loaded>> loadAfter(long id, int rowsMax, int bytesMax) {
                return call(() -> leading(
                        parked.tailMap(id, false).values().stream()
                                .filter(row -> row.parked().isRetriedByRelay()),
                        Loaded::row,
                        rowsMax,
                        bytesMax));
            }

            /** In this model, no retry changes a row's id. */
            @Override
            public CompletionStage<List<OutboxChanges.Moved>> misplaced() {
                return call(List::of);
            }

            @Override
            public CompletionStage<Map<PartitionId, List<Waiting>>> firstRows(
                    Map<PartitionId, Long> lanes, int rowsMax) {
                return call(() -> {
                    Map<PartitionId, List<Waiting>> found = new HashMap<>();
                    lanes.forEach((lane, firstId) -> found.put(
                            lane,
                            rows.tailMap(firstId).values().stream()
                                    .filter(row -> lane.equals(row.lane()))
                                    .limit(rowsMax)
                                    .map(row -> new Waiting(row.id(), row.size()))
                                    .toList()));
                    found.values().removeIf(List::isEmpty);
                    return found;
                });
            }
        };
    }

    private void requireNoOvertaking(OutboxRow row) {
        for (ParkedStore.Loaded earlier : parked.headMap(row.id()).values()) {
            if (isOrdered
                    && row.key() != null
                    && earlier.parked().holdsKey()
                    && earlier.row().topic().equals(row.topic())
                    && Arrays.equals(earlier.row().key(), row.key())) {
                throw new ClientHistory.Violation(
                        11,
                        "row " + row.id() + " overtakes the parked row "
                                + earlier.row().id());
            }
        }
    }

    /** A connection with nothing but latency, for a test without a cluster. */
    public OutboxSource connectWithoutFaults() {
        sinks.timeoutsPerMille = 0;
        return over(new SimStoreConnection(
                world.scheduler,
                new SimProcess(world.scheduler),
                world.random,
                new StoreConditions(),
                1,
                world.events));
    }

    /** A process's view of this database. */
    OutboxSource over(SimStoreConnection connection) {
        return new OutboxSource() {
            private <T> CompletionStage<T> call(Supplier<T> statement) {
                return call(statement, result -> Stream.empty());
            }

            private <T> CompletionStage<T> call(Supplier<T> statement, Function<T, Stream<OutboxRow>> rowsOf) {
                return connection.call(() -> {
                    T result = statement.get();
                    return transmit(result, rowsOf.apply(result));
                });
            }

            @Override
            public CompletionStage<Boolean> claim(String clusterId, int nodeId, long token, Duration duration) {
                return call(() -> takeLease(clusterId, nodeId, token, duration));
            }

            @Override
            public CompletionStage<Unfinished> unfinished() {
                return call(
                        () -> new Unfinished(
                                batches.values().stream()
                                        .map(SimOutbox.this::withRemainingRows)
                                        .toList(),
                                rows.values().stream()
                                        .flatMap(row -> Stream.ofNullable(row.lane()))
                                        .distinct()
                                        .toList()),
                        work -> work.batches().stream().flatMap(batch -> batch.rows().stream()));
            }

            @Override
            public CompletionStage<List<OutboxRow>> read(List<PartitionId> lanes, int rowsMax, int bytesMax) {
                return call(
                        () -> {
                            List<OutboxRow> found = new ArrayList<>();
                            lanes.forEach(lane -> readLane(lane, rowsMax, bytesMax, found));
                            readLane(null, rowsMax, bytesMax, found);
                            return found;
                        },
                        List::stream);
            }

            @Override
            public CompletionStage<Others> readOthers(
                    List<PartitionId> lanes, Set<String> topics, int rowsMax, int bytesMax) {
                return call(
                        () -> {
                            List<OutboxRow> found = new ArrayList<>();
                            lanes.forEach(lane -> readLane(lane, rowsMax, bytesMax, found));
                            readRows(
                                    row -> row.lane() == null && !topics.contains(row.topic()),
                                    rowsMax,
                                    bytesMax,
                                    found);
                            world.events.count("outbox rows that passed a backlog", found.size());
                            return new Others(found, Long.MAX_VALUE);
                        },
                        others -> others.rows().stream());
            }

            @Override
            public CompletionStage<Boolean> write(long token, Duration duration, OutboxChanges changes) {
                return call(() -> apply(token, duration, changes));
            }

            @Override
            public CompletionStage<Backlog> backlog() {
                return call(() -> new Backlog(rows.size(), Duration.ZERO, parked.size(), ""));
            }

            @Override
            public CompletionStage<Poll> poll(int rowsMax, int bytesMax) {
                return call(() -> moveDue(rowsMax, bytesMax));
            }

            @Override
            public CompletionStage<List<ConsumerPosition>> positionsAfter(@Nullable ConsumerPosition last) {
                return call(() -> consumers.positionsAfter(last));
            }

            @Override
            public CompletionStage<Void> resetPositions(Map<ConsumerPosition, Long> offsets) {
                return call(() -> consumers.reset(offsets)).thenAccept(done -> {});
            }

            @Override
            public CompletionStage<TopicConsumers> consumersOf(Set<String> topics) {
                return call(() -> consumers.of(topics));
            }

            @Override
            public CompletionStage<List<ConsumerProgress>> progress(String database, List<TopicInfo> topics) {
                return call(() -> consumers.progress(name, topics));
            }

            @Override
            public ParkedStore parked() {
                return parkedOver(connection);
            }

            @Override
            public SinkStore sinks() {
                return sinks.over(connection);
            }

            @Override
            public void close() {
                // The connection ends with its process.
            }
        };
    }

    private <T> CompletionStage<T> transmit(T result, Stream<OutboxRow> content) {
        if (bytesPerSecond == 0) {
            return CompletableFuture.completedFuture(result);
        }
        Duration time = latency.plus(
                Duration.ofSeconds(content.mapToLong(OutboxRow::size).sum()).dividedBy(bytesPerSecond));
        CompletableFuture<T> received = new CompletableFuture<>();
        world.scheduler.schedule(time, () -> received.complete(result));
        return received;
    }

    private boolean takeLease(String clusterId, int nodeId, long token, Duration duration) {
        if (lease != null && (lease.nodeId() != nodeId || !lease.clusterId().equals(clusterId))) {
            if (lease.untilMillis() > world.nowMillis()) {
                return false;
            }
            world.events.count("outbox takeovers");
        }
        isOrdered = false;
        world.events.count("stored batches resumed", batches.size());
        lease = new Lease(clusterId, nodeId, token, world.nowMillis() + duration.toMillis(), server);
        replicated = null;
        return true;
    }

    private void readLane(@Nullable PartitionId lane, int rowsMax, int bytesMax, List<OutboxRow> found) {
        readRows(row -> Objects.equals(row.lane(), lane), rowsMax, bytesMax, found);
    }

    private void readRows(Predicate<OutboxRow> wanted, int rowsMax, int bytesMax, List<OutboxRow> found) {
        found.addAll(leading(rows.values().stream().filter(wanted), row -> row, rowsMax, bytesMax));
    }

    /** The first items, up to the one whose row reaches a limit. */
    private static <T> List<T> leading(Stream<T> items, Function<T, OutboxRow> rowOf, int rowsMax, int bytesMax) {
        List<T> found = new ArrayList<>();
        long bytes = 0;
        for (T item : items.limit(rowsMax).toList()) {
            if (bytes < bytesMax) {
                found.add(item);
                bytes += rowOf.apply(item).size();
            }
        }
        return found;
    }

    private boolean apply(long token, Duration duration, OutboxChanges changes) {
        Lease held = lease;
        if (held == null || held.token() != token || held.server() != server) {
            world.events.count("relay writes fenced");
            return false;
        }
        if (!changes.batches().isEmpty()) {
            replicated = null;
        } else {
            beginAsynchronousCommit();
        }
        lease = new Lease(held.clusterId(), held.nodeId(), token + 1, world.nowMillis() + duration.toMillis(), server);
        for (OutboxChanges.Parked each : changes.parked()) {
            OutboxRow row = Objects.requireNonNull(rows.get(each.rowId()));
            if (!isFoundIn(row, each.lane())) {
                continue;
            }
            rows.remove(row.id());
            parked.put(
                    row.id(),
                    new ParkedStore.Loaded(ParkedRow.of(row, each.reason(), each.message()), moved(row, null)));
        }
        changes.retried().stream()
                .flatMap(id -> Stream.ofNullable(parked.remove(id)))
                .forEach(each -> rows.put(each.row().id(), each.row()));
        changes.moved()
                .forEach(each -> rows.computeIfPresent(
                        each.rowId(),
                        (id, row) -> Objects.equals(row.lane(), each.from()) ? moved(row, each.to()) : row));
        changes.moved().forEach(each -> waited.add(each.rowId()));
        changes.held().stream().filter(each -> each.lane().index() < 0).forEach(each -> waited.add(each.rowId()));
        changes.finished()
                .forEach(id -> withRemainingRows(Objects.requireNonNull(batches.remove(id)))
                        .rows()
                        .forEach(row -> rows.remove(row.id())));
        changes.cancelled().forEach(batches::remove);
        world.events.count("batches cancelled", changes.cancelled().size());
        rows.replaceAll((id, row) -> changes.released().contains(row.lane()) ? moved(row, null) : row);
        changes.held()
                .forEach(each -> rows.computeIfPresent(
                        each.rowId(), (id, row) -> row.lane() == null ? moved(row, each.lane()) : row));
        world.events.count("rows held", changes.held().size());
        for (StoredBatch batch : changes.batches()) {
            if (batches.put(batch.partition(), batch) != null) {
                throw new ClientHistory.Violation(11, "a second batch was stored for " + batch.partition());
            }
            batch.rows().forEach(this::requireNoOvertaking);
            batch.rows().forEach(row -> firstSentMillis.putIfAbsent(row.id(), world.nowMillis()));
            batch.rows().forEach(row -> sentTo.put(row.id(), batch.partition().index()));
        }
        return true;
    }

    /** The functions search only the main queue and the lane that the relay names. */
    private static boolean isFoundIn(OutboxRow row, @Nullable PartitionId lane) {
        return row.lane() == null || row.lane().equals(lane);
    }

    /** A stored batch has only the ids of its rows. */
    private StoredBatch withRemainingRows(StoredBatch batch) {
        List<OutboxRow> remaining = batch.rows().stream()
                .flatMap(row -> Stream.ofNullable(rows.get(row.id())))
                .filter(row -> isFoundIn(row, batch.partition()))
                .toList();
        return new StoredBatch(
                batch.partition(), batch.producerId(), batch.producerEpoch(), batch.position(), remaining);
    }

    private static OutboxRow moved(OutboxRow row, @Nullable PartitionId lane) {
        return new OutboxRow(
                row.id(),
                lane,
                row.timestamp(),
                row.principal(),
                row.topic(),
                row.partition(),
                row.key(),
                row.value(),
                row.headers(),
                row.size(),
                row.defect());
    }

    @Override
    public String toString() {
        Map<String, Integer> lanes = new TreeMap<>();
        rows.values().forEach(row -> lanes.merge(Objects.toString(row.lane(), "main"), 1, Integer::sum));
        return name + ": rows in " + lanes + ", parked " + parked.keySet() + ", batches for " + batches.keySet() + ", "
                + lease;
    }
}
