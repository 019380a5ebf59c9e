package io.rowlock.broker.simulation.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.Invariant;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.ReplicaInvariants;
import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimTable;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.testkit.SimRandom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs transactions in two databases that write to the same partitions, and checks invariant 11 and the order of their records. It
 * also fails the databases over, expires producers and deletes records. Some transactions schedule and cancel records, for invariant 16.
 */
final class OutboxWorkload implements Invariant {
    private static final int MISSING_PARTITION = 7;
    private static final int DELETE_RECORDS_VERSION = 2;

    /** A declared size with which a few rows fill a read or a batch. */
    private static final int LARGE = 300_000;

    /** One call of {@code produce}. The ticks order all calls and commits. */
    private static final class Call {
        final SimOutbox outbox;
        final OutboxRow row;
        final long tick;
        long commitTick = Long.MAX_VALUE;

        /** -1 unless it is a call of {@code schedule}. */
        long dueMillis = -1;

        boolean cancelled;

        Call(SimOutbox outbox, OutboxRow row, long tick) {
            this.outbox = outbox;
            this.row = row;
            this.tick = tick;
        }
    }

    private final SimCluster cluster;
    private final SimWorld world;
    private final SimRandom random;
    private final SimClient admin;
    private final boolean deletesRecords;
    private final Map<Long, Call> calls = new TreeMap<>();

    /** For each partition, the row ids below its high watermark, by offset. */
    private final List<TreeMap<Long, Long>> seen = new ArrayList<>();

    /** By partition and by a replica's latest leader epoch, the highest log start offset. */
    private final Map<Integer, Map<Integer, Long>> logStarts = new HashMap<>();

    /** For each partition, the highest offset of a DeleteRecords request. */
    private final Map<Integer, Long> requestedBefore = new HashMap<>();

    /** The rows that those requests were meant to delete. */
    private final Set<Long> deletedRows = new HashSet<>();

    private final IntakeChecker intake;
    private final List<SimTable> tables;

    private long tick;
    private int open;
    private boolean finishing;

    OutboxWorkload(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.random = world.chanceOf("outbox");
        this.admin = new SimClient(world, "admin", cluster.nodes.size(), cluster.topic);
        this.deletesRecords = random.chance(400);
        world.outboxes.addAll(List.of(new SimOutbox(world, "shop"), new SimOutbox(world, "warehouse")));
        this.intake = new IntakeChecker(cluster, world.outboxes.get(0), this::requestedBefore);
        this.tables = Stream.of(Sink.Mode.LATEST, Sink.Mode.ALL)
                .map(mode -> new SimTable(world, world.outboxes.get(1), cluster.topic.name(), mode))
                .toList();
        IntStream.range(0, cluster.topic.partitions()).forEach(partition -> seen.add(new TreeMap<>()));
    }

    /** Starts no more transactions and faults. */
    void finish() {
        finishing = true;
    }

    @Override
    public void check(TopicInfo topic) {
        for (SimNode node : cluster.nodes) {
            for (int partition = 0; partition < seen.size(); partition++) {
                observe(node, partition);
            }
        }
        for (SimOutbox outbox : world.outboxes) {
            if (!finishing && random.chance(300)) {
                transact(outbox);
            }
            if (!finishing && random.chance(2)) {
                outbox.failOver();
            }
            if (random.chance(20)) {
                outbox.discardParked();
            }
        }
    }

    private void transact(SimOutbox outbox) {
        List<Call> inserted = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            long id = ++tick;
            OutboxRow row = new OutboxRow(
                    id,
                    null,
                    world.clock.wallMillis(),
                    Principal.ANONYMOUS,
                    cluster.topic.name(),
                    random.chance(5) ? Integer.valueOf(MISSING_PARTITION) : null,
                    random.chance(200) ? null : new byte[] {(byte) random.nextInt(20)},
                    Long.toString(id).getBytes(StandardCharsets.UTF_8),
                    IntakeChecker.due(id),
                    random.chance(50) ? LARGE : 10,
                    null);
            Call call = new Call(outbox, row, id);
            call.dueMillis = random.chance(250) ? world.nowMillis() + random.nextInt(2_000) : -1;
            inserted.add(call);
        }
        inserted.forEach(call -> calls.put(call.tick, call));
        if (random.chance(100)) {
            world.events.count("transactions rolled back");
            return;
        }
        open++;
        world.scheduler.schedule(Duration.ofMillis(random.nextInt(random.chance(50) ? 5_000 : 30)), () -> {
            open--;
            tick++;
            inserted.forEach(call -> call.commitTick = tick);
            outbox.commit(inserted.stream()
                    .filter(call -> call.dueMillis < 0)
                    .map(call -> call.row)
                    .toList());
            inserted.stream().filter(call -> call.dueMillis >= 0).forEach(this::schedule);
        });
    }

    private void schedule(Call call) {
        call.outbox.schedule(call.row, call.dueMillis);
        if (random.chance(500)) {
            open++;
            world.scheduler.schedule(Duration.ofMillis(random.nextInt(2_000)), () -> cancel(call));
        }
    }

    private void cancel(Call call) {
        if (!call.outbox.cancel(call.tick)) {
            open--;
            world.events.count("late cancels");
            return;
        }
        world.scheduler.schedule(Duration.ofMillis(random.nextInt(500)), () -> {
            open--;
            call.cancelled = call.outbox.endCancel(call.tick, random.chance(800));
            world.events.count(call.cancelled ? "cancels committed" : "cancels rolled back");
        });
    }

    private void observe(SimNode node, int partition) {
        SimBrokerProcess run = node.run();
        Partition replica = run == null || node.isFailing() ? null : run.replica(cluster.topic.id(), partition);
        if (replica == null || !replica.view().status().isOpen()) {
            return;
        }
        PartitionView view = replica.view();
        logStarts
                .computeIfAbsent(partition, none -> new HashMap<>())
                .merge(view.openLog().epochOf(view.endOffset()), view.openLog().startOffset(), Math::max);
        if (view.openLog().startOffset() > requestedBefore(partition)) {
            throw new ClientHistory.Violation(
                    11,
                    "no client has deleted partition " + partition + " up to "
                            + view.openLog().startOffset());
        }
        TreeMap<Long, Long> known = seen.get(partition);
        long from = known.isEmpty() ? 0 : known.lastKey() + 1;
        read(view, from, known);
        for (long id : known.tailMap(from).values()) {
            Call call = Objects.requireNonNull(calls.get(id));
            if (call.dueMillis > world.nowMillis()) {
                throw new ClientHistory.Violation(16, "row " + id + " is in the log before its due time");
            }
        }
        if (!finishing && random.chance(20)) {
            expireProducers(replica);
        }
        if (!finishing && deletesRecords && view.leader() == node.id && random.chance(20)) {
            requestedBefore.merge(partition, view.highWatermark(), Math::max);
            TreeMap<Long, Long> rows = new TreeMap<>();
            read(view, 0, rows);
            deletedRows.addAll(rows.values());
            DeleteRecordsRequest.DeleteRecordsPartition upTo = new DeleteRecordsRequest.DeleteRecordsPartition()
                    .setPartitionIndex(partition)
                    .setOffset(view.highWatermark());
            DeleteRecordsRequest request = new DeleteRecordsRequest()
                    .setTimeoutMs(1_000)
                    .setTopics(List.of(new DeleteRecordsRequest.DeleteRecordsTopic()
                            .setName(cluster.topic.name())
                            .setPartitions(List.of(upTo))));
            admin.ask(
                    node.id,
                    ApiKey.DELETE_RECORDS,
                    DELETE_RECORDS_VERSION,
                    request,
                    any -> world.events.count("DeleteRecords requests"));
        }
    }

    private long requestedBefore(int partition) {
        return requestedBefore.getOrDefault(partition, 0L);
    }

    /** Makes the replica forget its idle producers, so that only the leader's search can recognize a repeated batch. */
    static void expireProducers(Partition replica) {
        replica.owner()
                .execute(replica, () -> replica.maintenance().expireProducers(Duration.ofMillis(Long.MAX_VALUE)));
    }

    /** Adds the numeric values of the records below the high watermark, by offset. */
    static void read(PartitionView view, long from, SortedMap<Long, Long> into) {
        long next = Math.max(from, view.openLog().startOffset());
        while (next < view.highWatermark()) {
            List<RecordBatch> batches = new ArrayList<>();
            Records.forEachBatch(ReplicaInvariants.read(view.openLog(), next, view.highWatermark()), batches::add);
            if (batches.isEmpty()) {
                return;
            }
            batches.forEach(batch -> Records.forEach(batch, (offset, value) -> into.put(offset, Long.valueOf(value))));
            next = batches.get(batches.size() - 1).nextOffset();
        }
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        return open == 0
                && world.outboxes.stream().allMatch(SimOutbox::isEmpty)
                && topic.partitions().stream().allMatch(info -> {
                    PartitionView view = cluster.view(info.leader(), info.index());
                    return view != null
                            && view.checkLeader(-1) == ErrorCode.NONE
                            && view.highWatermark() == view.endOffset()
                            && intake.isAtEnd(info.index(), view)
                            && tables.stream().allMatch(table -> table.entry.isAtEnd(info.index(), view));
                });
    }

    @Override
    public void checkFinalState(TopicInfo topic) {
        Set<Long> delivered = new HashSet<>();
        for (PartitionInfo info : topic.partitions()) {
            PartitionView leader = Objects.requireNonNull(cluster.view(info.leader(), info.index()));
            TreeMap<Long, Long> log = seen.get(info.index());
            // The final log overrides what was seen. Only records that a client deleted count without being in it,
            // unless an unclean election may have dropped them.
            log.tailMap(cluster.wasGivenUp(info.index()) ? 0 : leader.openLog().startOffset())
                    .clear();
            read(leader, 0, log);
            checkLog(info.index(), log.values(), delivered);
        }
        world.events.count("rows delivered", delivered.size());
        calls.values().stream()
                .filter(call -> call.commitTick != Long.MAX_VALUE)
                .forEach(call -> checkFate(call, delivered.contains(call.tick)));
        topic.partitions().forEach(info -> intake.check(info.index(), deletedBefore(info), seen.get(info.index())));
        topic.partitions().forEach(this::checkTables);
    }

    /** For a run that does not converge. A relay that writes its rows again and again is one cause. */
    void checkNoDuplicates(TopicInfo topic) {
        for (PartitionInfo info : topic.partitions()) {
            PartitionView leader = cluster.view(info.leader(), info.index());
            if (leader != null && leader.status().isOpen()) {
                TreeMap<Long, Long> log = new TreeMap<>();
                read(leader, 0, log);
                checkLog(info.index(), log.values(), new HashSet<>());
            }
        }
    }

    /**
     * A sink skips what its leader has deleted. If that leader fails before it responds, the next one may still have those records.
     * A deletion does not excuse the records that a later leader has written at the same offsets.
     */
    private long deletedBefore(PartitionInfo info) {
        var log = Objects.requireNonNull(cluster.view(info.leader(), info.index()))
                .openLog();
        Map<Integer, Long> starts = logStarts.getOrDefault(info.index(), Map.of());
        return LongStream.range(log.startOffset(), log.endOffset())
                .filter(offset -> starts.entrySet().stream()
                        .noneMatch(start -> offset < start.getValue() && log.epochOf(offset) <= start.getKey()))
                .findFirst()
                .orElse(log.endOffset());
    }

    private void checkTables(PartitionInfo info) {
        int partition = info.index();
        long start = deletedBefore(info);
        for (SimTable table : tables) {
            table.check(
                    partition,
                    start,
                    seen.get(partition),
                    id -> Objects.requireNonNull(calls.get(id)).row.key());
        }
    }

    private void checkLog(int partition, Collection<Long> ids, Set<Long> delivered) {
        Map<String, Long> latestCall = new HashMap<>();
        Map<String, Long> latestOfKey = new HashMap<>();
        Map<Long, Long> latestOfTransaction = new HashMap<>();
        for (long id : ids) {
            Call call = Objects.requireNonNull(calls.get(id));
            byte[] key = call.row.key();
            require(call.commitTick != Long.MAX_VALUE, call, "was rolled back, but is in the log");
            require(delivered.add(id), call, "is in the log twice");
            require(
                    key == null || Utils.toPositive(Utils.murmur2(key)) % seen.size() == partition,
                    call,
                    "is in the wrong partition");
            if (call.dueMillis >= 0) {
                world.events.count("scheduled records delivered");
                continue;
            }
            if (key != null) {
                require(
                        latestCall.merge(call.outbox.name + "/" + key[0], id, Math::max) < call.commitTick,
                        call,
                        "follows a later row of its key");
                require(
                        latestOfKey.merge(call.commitTick + "/" + key[0], id, Math::max) == id,
                        call,
                        "follows a later row of its key and transaction");
            }
            if (call.outbox.waited.contains(id)) {
                // Other keys continue while a row waits for a parked one.
                world.events.count("rows delivered after a parked one");
                continue;
            }
            require(
                    latestCall.merge(call.outbox.name, id, Math::max) < call.commitTick,
                    call,
                    "follows a row of a later transaction");
            require(
                    latestOfTransaction.merge(call.commitTick, id, Math::max) == id,
                    call,
                    "follows a later row of its transaction");
        }
    }

    private void checkFate(Call call, boolean delivered) {
        ParkReason reason = call.outbox.parkReason(call.tick);
        Integer partition = call.outbox.sentTo.get(call.tick);
        long sentMillis = call.outbox.firstSentMillis.getOrDefault(call.tick, Long.MAX_VALUE);
        if (call.cancelled) {
            if (delivered || reason != null) {
                throw new ClientHistory.Violation(16, "row " + call.tick + " left the database after its cancel");
            }
        } else if (call.row.partition() != null) {
            require(
                    reason == ParkReason.UNKNOWN_PARTITION && !delivered,
                    call,
                    "has no partition, but its fate is " + reason);
        } else if (reason == null) {
            require(delivered || (partition != null && mayBeGone(partition, sentMillis, call.tick)), call, "is lost");
        } else {
            world.events.count("rows parked with an unknown outcome");
            require(
                    reason == ParkReason.OUTCOME_UNKNOWN
                            && partition != null
                            && (requestedBefore(partition) > 0 || cluster.losses.anySince(partition, sentMillis)),
                    call,
                    "was parked as " + reason);
        }
    }

    private boolean mayBeGone(int partition, long sentMillis, long id) {
        return (cluster.wasGivenUp(partition) && deletedRows.contains(id))
                || cluster.losses.excuses(partition, sentMillis, -1, Long.toString(id));
    }

    private static void require(boolean condition, Call call, String problem) {
        if (!condition) {
            throw new ClientHistory.Violation(11, "row " + call.tick + " of " + call.outbox.name + " " + problem);
        }
    }
}
