package io.rowlock.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.partition.cleaner.CleanerSettings;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.partition.isr.IsrChangeSender;
import io.rowlock.broker.partition.maintenance.Checkpointer;
import io.rowlock.broker.partition.maintenance.RetentionTask;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.reporting.RetentionReporter;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.broker.partition.storage.JournalCommitter;
import io.rowlock.broker.partition.storage.LogLoadingProgress;
import io.rowlock.broker.partition.storage.SegmentFileDeleter;
import io.rowlock.broker.partition.storage.UnsyncedAckGate;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.journal.Journal;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordBatchValidator;
import io.rowlock.protocol.record.RecordContentValidator;
import io.rowlock.protocol.record.TimestampBounds;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimOwner;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The partitions of node 1 on a simulated disk, one owner, and syncs that run when the test says so. */
public final class SimulatedPartitions {

    static final int LOG_THREADS = 4;

    public static final FlushPolicy FSYNC = FlushPolicy.of(Durability.FSYNC, Long.MAX_VALUE, Long.MAX_VALUE);
    public static final FlushPolicy ASYNC = FlushPolicy.of(Durability.ASYNC, Long.MAX_VALUE, Long.MAX_VALUE);
    public static final int NODE = 1;
    public static final Path ROOT = Path.of("/data");
    public static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);
    public static final Duration RETENTION_INTERVAL = Duration.ofMinutes(5);
    public static final short ALL = PartitionAppend.ACKS_ALL;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public final SimDisk disk = new SimDisk(1);
    public final SimClock clock = new SimClock();
    public final SimScheduler scheduler = new SimScheduler(clock);
    public final SimOwner owner = new SimOwner();
    public final ArrayDeque<Runnable> syncs = new ArrayDeque<>();
    public Executor journalThread = syncs::add;
    private final SimRandom random = new SimRandom(2);
    private int deaths;
    private final List<Append> appends = new ArrayList<>();

    /** Hears what partitions keep. */
    public MetadataStore store = new InMemoryMetadataStore(clock, new FixedRandom());

    int nodeId = NODE;
    public boolean leaseHeld = true;
    /** The broker epoch whose lease that is; images that have no nodes are of none. */
    long leaseOf = -1;

    LongPredicate lease = brokerEpoch -> leaseHeld && brokerEpoch == leaseOf;

    /** What leaders asked for, in order. */
    final List<IsrChange> proposed = new ArrayList<>();

    public IsrChangeSender proposals = (change, callback) -> proposed.add(change);

    /** What was last said of replicas. */
    final Map<PartitionId, ReplicaCondition> reported = new HashMap<>();

    public FlushPolicy policy = FSYNC;
    int minInSyncReplicas = 1;
    public int segmentBytes = 1 << 20;

    public @Nullable CompactionConfig compaction;

    public CleanerSettings cleanerSettings =
            new CleanerSettings(1, 1 << 20, 0.9, 4096, Double.MAX_VALUE, Duration.ofSeconds(15));

    /** Where the cleaner has its secrets from. */
    public RandomSource cleanerRandom = new SimRandom(3);

    /** What the cleaner's thread has to do. */
    public final ArrayDeque<Runnable> cleanerTasks = new ArrayDeque<>();

    public long diskReserveBytes;
    public JournalConfig journalConfig = JournalConfig.OFF;
    public RetentionConfig retention = RetentionConfig.KEEP_ALL;
    /** Runs in the middle of it when a topic is assigned: as another thread might come. */
    Runnable whenAssigned = () -> {};

    /** What makes log starts durable. */
    Executor diskPool = Runnable::run;

    /** What opens and closes logs. */
    public Executor logPool = Runnable::run;

    private @Nullable LogDirectory directory;
    private @Nullable ReplicaManager partitions;
    private @Nullable Checkpointer checkpointer;
    private @Nullable LogCleaner cleaner;
    private @Nullable DiskReserve reserve;
    private @Nullable LogStartOffsetManager logStarts;
    private @Nullable RetentionTask rounds;
    private MetadataImage image = MetadataImage.EMPTY;

    /** What became of an append: at most one outcome. */
    public static final class Append {
        final ByteBuf records;

        public @Nullable AppendOutcome outcome;

        Append(ByteBuf records) {
            this.records = records;
        }

        void complete(AppendOutcome result) {
            assertThat(outcome).as("completed once").isNull();
            outcome = result;
        }
    }

    /** A process starts; the metadata comes with the first {@link #assign}. */
    public void start() throws IOException {
        disk.useClock(clock);
        int life = deaths;
        // The timers of a killed process still fire here, and must not sync its closed files.
        Executor syncPool = task -> {
            if (life == deaths) {
                syncs.add(task);
            }
        };
        LogDirectory opened = LogDirectory.open(new LogEnvironment(disk, clock, random), ROOT);
        Journal journal = opened.configureJournal(journalConfig, diskReserveBytes, Runnable::run);
        JournalCommitter committer =
                new JournalCommitter(journal, task -> journalThread.execute(task), clock, scheduler, nanos -> {});
        PartitionLogManager logs = new PartitionLogManager(
                opened,
                task -> logPool.execute(task),
                LOG_THREADS,
                new ProducerStateConfig(60_000, 100),
                new LogLoadingProgress(clock, scheduler));
        DiskReserve freshReserve = new DiskReserve(disk, ROOT, diskReserveBytes, clock, scheduler, Runnable::run);
        freshReserve.start();
        reserve = freshReserve;
        SegmentFileDeleter files = new SegmentFileDeleter(clock, scheduler, Runnable::run);
        LogStartOffsetManager starts = new LogStartOffsetManager(logs, task -> diskPool.execute(task), files);
        ReplicaEnvironment environment = new ReplicaEnvironment(
                nodeId,
                syncPool,
                freshReserve,
                brokerEpoch -> lease.test(brokerEpoch),
                proposals,
                reported::put,
                starts,
                new ReplicaMetrics(),
                new UnsyncedAckGate(opened, Durability.FSYNC, task -> logPool.execute(task)),
                RemoteLogs.NONE,
                node -> null,
                new DamageReports());
        ReplicaManager fresh = new ReplicaManager(
                environment,
                List.of(new PartitionOwner(owner, clock, scheduler, scheduler, committer)),
                logs,
                topic -> {
                    whenAssigned.run();
                    return new PartitionSettings(
                            new RecordBatchValidator(1 << 20),
                            new RecordContentValidator(
                                    1 << 20,
                                    new TimestampBounds(TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE),
                                    compaction != null,
                                    null),
                            minInSyncReplicas,
                            policy,
                            logConfig(),
                            compaction,
                            null,
                            false,
                            RemoteConfig.DEFAULT,
                            RetentionConsumers.of(Map.of()));
                });
        LogCleaner freshCleaner = new LogCleaner(
                fresh, logs, files, () -> cleanerSettings, () -> 0, clock, scheduler, cleanerRandom, cleanerTasks::add);
        freshCleaner.start();
        cleaner = freshCleaner;
        directory = opened;
        partitions = fresh;
        image = MetadataImage.EMPTY;
        Checkpointer fromNow = new Checkpointer(fresh, logs, clock, scheduler, Runnable::run, CHECKPOINT_INTERVAL);
        fromNow.start();
        checkpointer = fromNow;
        logStarts = starts;
        rounds = new RetentionTask(
                fresh,
                opened,
                starts,
                clock,
                scheduler,
                Runnable::run,
                new RetentionReporter(fresh, store, clock),
                RETENTION_INTERVAL);
    }

    public LogStartOffsetManager logStarts() {
        return Objects.requireNonNull(logStarts);
    }

    public RetentionTask retentionRounds() {
        return Objects.requireNonNull(rounds);
    }

    private LogConfig logConfig() {
        return new LogConfig(segmentBytes, Long.MAX_VALUE, 0, 4096, 10 << 20, TimestampType.CREATE_TIME)
                .withRetention(retention);
    }

    /** The process dies; with {@code power} everything that was not synced is in doubt. */
    public void die(boolean power) {
        Objects.requireNonNull(checkpointer).stop();
        Objects.requireNonNull(reserve).stop();
        retentionRounds().stop();
        Objects.requireNonNull(cleaner).stop();
        cleanerTasks.clear();
        syncs.clear();
        deaths++;
        if (power) {
            disk.losePower();
        } else {
            disk.killProcess();
        }
    }

    public LogCleaner cleaner() {
        return Objects.requireNonNull(cleaner);
    }

    public ReplicaManager partitions() {
        return Objects.requireNonNull(partitions);
    }

    MetadataImage image() {
        return image;
    }

    public LogDirectory directory() {
        return Objects.requireNonNull(directory);
    }

    /** A topic of one partition, led by this node alone. */
    public static TopicInfo topic(String name, int id, int leaderEpoch) {
        return topic(name, id, new PartitionInfo(0, NODE, leaderEpoch, 0, List.of(NODE), List.of(NODE)));
    }

    public static TopicInfo topic(String name, int id, PartitionInfo... infos) {
        return new TopicInfo(new UUID(1, id), name, false, List.of(infos), Map.of());
    }

    /** The metadata says so, and the owner hears of it when it runs. */
    public void announce(TopicInfo... topics) {
        List<TopicInfo> told = Arrays.stream(topics).map(this::withSettings).toList();
        apply(new MetadataDelta(image.version() + 1, false, "c", List.of(), told, Set.of()));
    }

    /** What a topic is set to stands in its metadata, or partitions of which nothing else changed would not hear of it. */
    private TopicInfo withSettings(TopicInfo topic) {
        return new TopicInfo(
                topic.id(),
                topic.name(),
                topic.internal(),
                topic.partitions(),
                Map.of("here", policy + " " + logConfig() + " " + compaction + " " + minInSyncReplicas));
    }

    public void setEntries(MetadataEntries entries) {
        apply(new MetadataDelta(
                image.version() + 1, false, "c", List.of(), List.of(), Set.of(), Map.of(), null, entries));
    }

    public void announceDeletion(TopicInfo topic) {
        apply(new MetadataDelta(image.version() + 1, false, "c", List.of(), List.of(), Set.of(topic.id())));
    }

    void apply(MetadataDelta delta) {
        MetadataImage next = image.apply(delta);
        partitions().apply(image, next, delta);
        image = next;
    }

    /** The metadata says so, and the owner has followed. */
    public Partition assign(TopicInfo topic) {
        announce(topic);
        owner.runAll();
        Partition found = partitions().find(topic.id(), topic.name(), 0).partition();
        return Objects.requireNonNull(found);
    }

    /** Hands an append over to the owner, which does not run yet. */
    public Append handOver(Partition partition, int acks, ByteBuf records) {
        Append append = new Append(records);
        appends.add(append);
        long deadline = clock.monotonicNanos() + TIMEOUT.toNanos();
        PartitionAppend handedOver = new PartitionAppend(partition, records, (short) acks, deadline, append::complete);
        partition.owner().append(List.of(handedOver), Runnable::run);
        return append;
    }

    public Append append(Partition partition, int acks, ByteBuf records) {
        Append append = handOver(partition, acks, records);
        owner.runAll();
        return append;
    }

    public Append append(Partition partition, int acks) {
        return append(partition, acks, batch(1));
    }

    /** Runs the sync that waits, of which there must be one. */
    public void sync() {
        assertThat(syncs).as("one sync at a time").hasSize(1);
        syncs.remove().run();
        owner.runAll();
    }

    /** Runs syncs until none is wanted. */
    public void syncAll() {
        while (!syncs.isEmpty()) {
            sync();
        }
    }

    /** Does what the cleaner's thread has to do, and what that makes the owner do. */
    public void clean() {
        for (int tasks = 0; !cleanerTasks.isEmpty(); tasks++) {
            assertThat(tasks).as("it comes to rest").isLessThan(10_000);
            cleanerTasks.remove().run();
            owner.runAll();
        }
    }

    /** Time passes, and the owner does what that brings. */
    public void pass(Duration time) {
        long until = clock.monotonicNanos() + time.toNanos();
        for (Long due = scheduler.nextDueNanos(); due != null && due <= until; due = scheduler.nextDueNanos()) {
            scheduler.advance(Duration.ofNanos(due - clock.monotonicNanos()));
            owner.runAll();
        }
        scheduler.advance(Duration.ofNanos(until - clock.monotonicNanos()));
    }

    public void assertNoBufferLeaks() {
        assertThat(appends)
                .allSatisfy(append -> assertThat(append.records.refCnt()).isZero());
    }

    public String recoveryPoints() throws IOException {
        try {
            return new String(disk.readAll(ROOT.resolve("recovery-point-offset-checkpoint")), StandardCharsets.UTF_8);
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    public static ByteBuf batch(int records) {
        return fill(new RecordBatchBuilder(CompressionType.NONE), records);
    }

    /** One record with a key and a value of its own, or a tombstone. */
    public static ByteBuf keyed(String key, @Nullable String value) {
        return new RecordBatchBuilder(CompressionType.NONE)
                .add(
                        SimClock.START_MILLIS,
                        key.getBytes(StandardCharsets.UTF_8),
                        value == null ? null : value.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    public static ByteBuf batch(long producerId, int sequence) {
        return fill(new RecordBatchBuilder(CompressionType.NONE).producer(producerId, (short) 0, sequence), 1);
    }

    private static ByteBuf fill(RecordBatchBuilder builder, int records) {
        for (int i = 0; i < records; i++) {
            builder.add(SimClock.START_MILLIS, null, new byte[] {1, 2, 3});
        }
        return builder.build();
    }
}
