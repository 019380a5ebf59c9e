package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves one sink, in turns: check the topic, read from the stored positions, and write records and positions together. Confined to the runner's thread. */
final class SinkSession {
    private static final System.Logger LOG = System.getLogger(SinkSession.class.getName());

    private static final int PROBLEM_CHARS_MAX = 1_000;

    /** Each record that fails again costs two statements. */
    private static final int RETRIES_MAX = 500;

    /** The result of a turn. */
    enum Turn {
        IDLE,
        CAUGHT_UP,
        BEHIND
    }

    private final String source;
    private final SinkStore store;
    private final RelayEnvironment environment;
    private final Executor thread;
    private final LongAdder parkedRecords;
    private final TopicReader reader;

    private final ReadProgress progress = new ReadProgress();

    /** Unlike {@link #progress}, it waits for the records behind an open transaction, whose cancellations may already be stored. */
    private final ReadProgress settlement = new ReadProgress();

    private OptionalLong settledNanos = OptionalLong.empty();

    private volatile Sink sink;
    private volatile OptionalLong readNanos = OptionalLong.empty();

    /** After a failed or rejected write, only the database knows the positions. */
    private boolean awaitsReload;

    /** Halved after a failed write, because a table with a slow trigger would time out at the same size forever. */
    private int recordsMax = SinkPlan.RECORDS_MAX;

    /** What an inbox may still receive. Counting its rows is expensive, so only a load notices what workers have taken. */
    private long recordRoom = InboxStatus.RECORDS_MAX;

    private long byteRoom = InboxStatus.BYTES_MAX;

    /** Whether the last turn found nothing. A busy sink polls often enough without wake-ups. */
    private boolean isIdle = true;

    /** The last stable offsets that this turn has read, by partition index. Empty unless the positions refer to that topic. */
    private final Map<Integer, Long> ends = new TreeMap<>();

    private boolean mayHaveRetries;
    private long confirmedNanos;
    private volatile @Nullable String problem;
    private volatile @Nullable String risk;
    private @Nullable String storedProblem;

    SinkSession(
            String source,
            Sink sink,
            SinkStore store,
            RelayEnvironment environment,
            Executor thread,
            LongAdder parkedRecords) {
        this.source = source;
        this.sink = sink;
        this.store = store;
        this.environment = environment;
        this.thread = thread;
        this.confirmedNanos = environment.clock().monotonicNanos();
        this.parkedRecords = parkedRecords;
        this.reader = new TopicReader(environment, thread);
    }

    /** Whether this inbox was full, and its workers have emptied most of it before this load. */
    boolean hasRunLow(Sink stored) {
        return !hasRoom()
                && stored.inbox().records() < InboxStatus.RECORDS_MAX / 2
                && stored.inbox().bytes() < InboxStatus.BYTES_MAX / 2;
    }

    /** Any thread. */
    boolean reads(UUID topicId) {
        TopicInfo topic = environment.image().get().topic(topicId);
        return topic != null && topic.name().equals(sink.topic());
    }

    void reload(Sink stored) {
        sink = stored;
        storedProblem = stored.problem();
        awaitsReload = false;
        mayHaveRetries = stored.hasDueRetries();
        recordRoom = InboxStatus.RECORDS_MAX - stored.inbox().records();
        byteRoom = InboxStatus.BYTES_MAX - stored.inbox().bytes();
    }

    /** Any thread. */
    void report(AlertSink alerts) {
        String name = "The " + (sink.mode() == Sink.Mode.INBOX ? sink.target().topic() : "sink") + " of topic "
                + sink.topic() + " in outbox " + source;
        String cause = problem;
        if (cause != null) {
            alerts.report(AlertKind.SINK_PROBLEM, sink.topic(), name + " waits: " + cause);
        }
        String targetProblem = sink.target().problem();
        if (targetProblem != null && cause == null) {
            alerts.report(AlertKind.SINK_PROBLEM, sink.topic(), name + " has lost its table. " + targetProblem + ".");
        }
        String knownRisk = risk;
        if (knownRisk != null) {
            alerts.report(AlertKind.RISKY_SETTING, sink.topic(), name + knownRisk);
        }
        InboxAlerts.report(source, sink, alerts);
        if (sink.hasParked()) {
            alerts.report(
                    AlertKind.SINK_PARKED,
                    sink.topic(),
                    name + " differs from its topic, and has parked records or notices.");
        }
    }

    /** For an intake, the time up to which it has stored all records, if that is known. A missing topic has none. Any thread. */
    OptionalLong intakeReadNanos() {
        return sink.mode() == Sink.Mode.INTAKE && environment.image().get().topic(sink.topic()) == null
                ? OptionalLong.of(environment.clock().monotonicNanos())
                : readNanos;
    }

    boolean hasProblem() {
        return problem != null || sink.target().problem() != null;
    }

    /** Completes on the thread. Fails only if the sink's problem or lag cannot be stored. */
    CompletionStage<Turn> turn() {
        if (awaitsReload) {
            return CompletableFuture.completedFuture(Turn.IDLE);
        }
        ends.clear();
        return Stages.call(this::locate)
                .thenComposeAsync(this::copy, thread)
                .handleAsync(
                        (turn, failure) -> {
                            awaitsReload |= failure != null;
                            isIdle = turn == Turn.IDLE;
                            setProblem(failure == null ? reader.problem() : OutageLogger.reason(failure));
                            return failure == null ? turn : Turn.IDLE;
                        },
                        thread)
                .thenCompose(turn -> Objects.equals(problem, storedProblem)
                        ? CompletableFuture.completedFuture(turn)
                        : store.report(sink, problem)
                                .thenApplyAsync(
                                        reported -> {
                                            storedProblem = problem;
                                            return turn;
                                        },
                                        thread))
                .thenCompose(this::reportLag);
    }

    /** Stores the ends that a failed turn has not written. */
    private CompletionStage<Turn> reportLag(Turn turn) {
        if (problem == null || !awaitsReload) {
            return CompletableFuture.completedFuture(turn);
        }
        Map<Integer, Long> grown = new TreeMap<>();
        ends.forEach((partition, end) -> {
            Sink.Position stored = sink.positions().get(partition);
            // A negative end marks an inbox that no node has filled yet.
            if (stored != null && stored.endOffset() >= 0 && stored.endOffset() < end) {
                grown.put(partition, end);
            }
        });
        return grown.isEmpty()
                ? CompletableFuture.completedFuture(turn)
                : store.reportEnds(sink, grown).thenApplyAsync(reported -> turn, thread);
    }

    private void setProblem(@Nullable String text) {
        String found = text == null ? null : text.substring(0, Math.min(text.length(), PROBLEM_CHARS_MAX));
        if (found != null && problem == null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The sink of topic {0} in outbox {1} waits: {2}",
                    sink.topic(),
                    source,
                    found);
        } else if (found == null && problem != null) {
            LOG.log(System.Logger.Level.INFO, "The sink of topic {0} in outbox {1} continues", sink.topic(), source);
        }
        problem = found;
    }

    private CompletionStage<TopicInfo> locate() {
        TopicInfo topic = readableTopic();
        if (sink.topicId() == null || topic.id().equals(sink.topicId())) {
            return CompletableFuture.completedFuture(topic);
        }
        // Another node may already have read the re-created topic, while this node's image still has the deleted one.
        // The sink would then start both of them again.
        return environment.refresh().get().thenApplyAsync(refreshed -> readableTopic(), thread);
    }

    private TopicInfo readableTopic() {
        if (!access().permits(AclOperation.READ, ResourceType.TOPIC, sink.topic())) {
            throw new IllegalStateException(sink.principal() + " has no READ permission on topic " + sink.topic());
        }
        TopicInfo topic = environment.image().get().topic(sink.topic());
        if (topic == null) {
            throw new IllegalStateException("Topic " + sink.topic() + " does not exist");
        }
        return topic;
    }

    private Access access() {
        return environment.authorizer().forConnection(null).access(sink.principal(), ApiKey.FETCH);
    }

    private boolean hasRoom() {
        return recordRoom > 0 && byteRoom > 0;
    }

    private SinkPlan newPlan(TopicInfo topic) {
        PartitionSettings settings = environment.settings().apply(topic);
        CompactionConfig compaction = settings.compaction();
        long delay =
                settings.consumers().allDelayTombstones() ? settings.consumers().maxMillis() : 0;
        return new SinkPlan(
                sink,
                topic,
                Divergence.restoresOf(environment.image().get(), topic.id()),
                hasRoom() ? (int) Math.min(recordsMax, recordRoom) : 0,
                compaction == null
                        ? Long.MAX_VALUE
                        : compaction.deleteRetentionMillis()
                                + Math.min(delay, Long.MAX_VALUE - compaction.deleteRetentionMillis()));
    }

    private CompletionStage<Turn> copy(TopicInfo topic) {
        long began = reader.oldestRequestNanos();
        return reader.read(topic, newPlan(topic).start(), isIdle)
                .thenComposeAsync(
                        results -> {
                            if (topic.id().equals(sink.topicId())) {
                                results.forEach((partition, result) -> ends.put(partition, result.lastStableOffset()));
                            }
                            return plan(
                                    topic,
                                    (plan, mapper) -> results.forEach((partition, result) -> {
                                        plan.add(partition, result, mapper);
                                        progress.onRead(partition, result.lastStableOffset(), began);
                                        settlement.onRead(
                                                partition, result.lastStableOffset() + result.unstableOffsets(), began);
                                    }));
                        },
                        thread)
                .thenComposeAsync(plan -> write(topic, plan).thenApply(turn -> noteProgress(topic, plan, turn)), thread)
                .thenCompose(turn -> mayHaveRetries && !awaitsReload
                        ? retry(topic).thenApply(retried -> retried == Turn.BEHIND ? retried : turn)
                        : CompletableFuture.completedFuture(turn));
    }

    private Turn noteProgress(TopicInfo topic, SinkPlan plan, Turn turn) {
        if (sink.mode() == Sink.Mode.INTAKE && !awaitsReload) {
            readNanos = progress.onStored(plan.end(), topic.partitions().size());
            settledNanos = settlement.onStored(plan.end(), topic.partitions().size());
        }
        return turn;
    }

    private CompletionStage<Turn> retry(TopicInfo topic) {
        mayHaveRetries = false;
        return store.dueRetries(sink, Math.min(recordsMax, RETRIES_MAX))
                .thenComposeAsync(
                        due -> plan(
                                topic, (plan, mapper) -> due.forEach((id, record) -> plan.retry(id, record, mapper))),
                        thread)
                .thenComposeAsync(plan -> write(topic, plan), thread);
    }

    /** @param records adds the records to a plan */
    private CompletionStage<SinkPlan> plan(TopicInfo topic, BiConsumer<SinkPlan, RecordMapper> records) {
        SinkPlan plan = newPlan(topic);
        if (sink.mode() == Sink.Mode.INTAKE) {
            planIntake(topic, mapper -> records.accept(plan, mapper));
            return CompletableFuture.completedFuture(plan);
        }
        if (sink.mode() == Sink.Mode.INBOX) {
            planInbox(plan, records);
            return CompletableFuture.completedFuture(plan);
        }
        TableRows rows = new TableRows(sink, environment.schemas(), access());
        records.accept(plan, rows);
        if (!rows.lacksSchema()) {
            return CompletableFuture.completedFuture(plan);
        }
        // The producer may have registered its schema on another node a moment ago.
        // Only a refresh shows that it is missing.
        return environment
                .schemas()
                .refresh()
                .thenApplyAsync(
                        refreshed -> {
                            if (!refreshed) {
                                throw new IllegalStateException(
                                        "A record has an unknown schema, and the registry's database is unavailable");
                            }
                            SinkPlan second = newPlan(topic);
                            records.accept(second, new TableRows(sink, environment.schemas(), access()));
                            return second;
                        },
                        thread);
    }

    /** A full inbox has one turn for each load, which updates its lag. */
    private void planInbox(SinkPlan plan, BiConsumer<SinkPlan, RecordMapper> records) {
        records.accept(plan, (record, changes) -> {
            changes.rows().add(new SinkChanges.Row(record, null, null));
            return 0;
        });
        recordRoom -= plan.changes.rows().size();
        byteRoom -= plan.memory();
        awaitsReload = !hasRoom();
    }

    private void planIntake(TopicInfo intake, Consumer<RecordMapper> records) {
        String name = sink.target().topic();
        TopicInfo target = name == null ? null : environment.image().get().topic(name);
        int partitions = target == null ? 1 : target.partitions().size();
        boolean keepsPartitions = partitions == intake.partitions().size();
        records.accept(new IntakeRecords(intake.partitions().size(), keepsPartitions));
        risk = keepsPartitions || partitions == 1
                ? null
                : " partitions all keys as the Java client does, which moves those of librdkafka: "
                        + "give it as many partitions as its target.";
    }

    private SinkChanges withTimes(TopicInfo topic, SinkChanges changes) {
        if (sink.mode() != Sink.Mode.INTAKE || topic.partitions().size() == 1) {
            return changes;
        }
        // A pause between the two readings of the clock then only delays the settlement. The 2 ms cover the rounding.
        long millis = environment.clock().wallMillis();
        long nanos = environment.clock().monotonicNanos();
        long settled = settledNanos.isEmpty()
                ? 0
                : millis - Duration.ofNanos(nanos - settledNanos.getAsLong()).toMillis() - 2;
        return changes.with(new SinkChanges.Times(millis, settled));
    }

    private CompletionStage<Turn> write(TopicInfo topic, SinkPlan plan) {
        long now = environment.clock().monotonicNanos();
        if (plan.changes.retried().isEmpty() && plan.needsConfirmation(Duration.ofNanos(now - confirmedNanos))) {
            confirmedNanos = now;
            plan.confirmIdlePositions();
        }
        if ((plan.changes.positions().isEmpty() || plan.keepsFormerPositions())
                && plan.changes.retried().isEmpty()) {
            return CompletableFuture.completedFuture(Turn.IDLE);
        }
        long nextToken = environment.random().nextLong();
        return store.write(sink, nextToken, withTimes(topic, plan.changes))
                .whenCompleteAsync(
                        (parked, failure) -> recordsMax = failure == null
                                ? Math.min(SinkPlan.RECORDS_MAX, recordsMax + 1 + recordsMax / 8)
                                : Math.max(1, recordsMax / 2),
                        thread)
                .thenApplyAsync(
                        parked -> {
                            if (parked.isEmpty()) {
                                awaitsReload = true;
                                return Turn.IDLE;
                            }
                            reader.moveToEnd(plan.served);
                            sink = sink.at(nextToken, plan.changes.topicId(), plan.end());
                            int rejected =
                                    parked.getAsInt() + plan.changes.parked().size();
                            if (!plan.changes.retried().isEmpty()) {
                                // If all have failed again, the others wait for the next load.
                                mayHaveRetries =
                                        rejected < plan.changes.retried().size();
                                return mayHaveRetries ? Turn.BEHIND : Turn.IDLE;
                            }
                            parkedRecords.add(rejected);
                            if (parked.getAsInt() > RETRIES_MAX / 2) {
                                // Rejections are slow, and these rows may be waiting for those of another sink.
                                recordsMax = Math.min(recordsMax, RETRIES_MAX);
                            }
                            return plan.isBehind() ? Turn.BEHIND : Turn.CAUGHT_UP;
                        },
                        thread);
    }
}
