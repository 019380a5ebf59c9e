package io.rowlock.broker.assembly;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.broker.CleanerValues;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.DamageReports;
import io.rowlock.broker.partition.LogStartOffsetManager;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLogManager;
import io.rowlock.broker.partition.PartitionOwner;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaEnvironment;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.cleaner.CleanerSettings;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.partition.fetch.ReplayPacer;
import io.rowlock.broker.partition.isr.AlterPartitionManager;
import io.rowlock.broker.partition.isr.LeaseMonitor;
import io.rowlock.broker.partition.maintenance.Checkpointer;
import io.rowlock.broker.partition.maintenance.IsrShrinkTask;
import io.rowlock.broker.partition.maintenance.ProducerExpiryTask;
import io.rowlock.broker.partition.maintenance.RetentionTask;
import io.rowlock.broker.partition.maintenance.TrimmedSegmentShrinker;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.reporting.DirectoryContents;
import io.rowlock.broker.partition.reporting.ProgressReporter;
import io.rowlock.broker.partition.reporting.RecoveryReporter;
import io.rowlock.broker.partition.reporting.ReplicaConditionReporter;
import io.rowlock.broker.partition.reporting.RetentionReporter;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.LogLoadingProgress;
import io.rowlock.broker.partition.storage.SegmentFileDeleter;
import io.rowlock.broker.partition.storage.UnsyncedAckGate;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.producer.ProducerMemory;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A node's partitions and their background services, which open, sync, compact, delete and report on them. */
public final class PartitionServices {

    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);
    private static final int PRODUCERS_PER_PARTITION_MAX = 100_000;
    private static final int PRODUCER_HEAP_DIVISOR = 8;

    private final BrokerSettings settings;
    private final LogDirectory directory;
    private final DiskReserve diskReserve;
    private final PartitionConfigMapper configMapper;
    private final JournalService journal;
    private final ReplayPacer replays;
    private final ReplicaManager partitions;
    private final Checkpointer checkpointer;
    private final ProducerExpiryTask producerExpiry;
    private final IsrShrinkTask isrShrinkTask;
    private final LeaseMonitor leaseWatch;
    private final SegmentFileDeleter files;
    private final LogStartOffsetManager logStarts;
    private final RetentionTask retention;
    private final LogLoadingProgress openingProgress;
    private final LogCleaner cleaner;
    private final TrimmedSegmentShrinker shrinker;

    private final DamageReports damage = new DamageReports();
    private final ProgressReporter progressReporter;
    private final RecoveryReporter recoveryReporter;

    public PartitionServices(
            CoreConfig config,
            BrokerPorts ports,
            MetadataStores stores,
            BrokerLease lease,
            BrokerThreads threads,
            LogDirectory directory,
            DynamicBrokerSettings liveSettings,
            Supplier<MetadataImage> image,
            RemoteLogs remote) {
        this.settings = config.settings();
        this.directory = directory;
        MetadataStore store = stores.metadata();
        Clock clock = ports.clock();
        Scheduler scheduler = ports.scheduler();
        this.openingProgress = new LogLoadingProgress(clock, scheduler);
        ProducerStateConfig producers = new ProducerStateConfig(
                () -> liveSettings.get().producerIdExpirationMs(), PRODUCERS_PER_PARTITION_MAX, new ProducerMemory());
        PartitionLogManager logs =
                new PartitionLogManager(directory, threads.disk(), config.diskThreads(), producers, openingProgress);
        ReplicaMetrics metrics = new ReplicaMetrics();
        this.replays = new ReplayPacer(clock, metrics::writeLoad, directory.disk()::bytesReadFromDisks);
        this.journal = new JournalService(config, ports, threads, directory, metrics);
        List<PartitionOwner> owners = threads.owners().stream()
                .map(owner -> new PartitionOwner(owner, clock, scheduler, threads.shortTimers(), journal.committer()))
                .toList();
        this.diskReserve = new DiskReserve(
                directory.disk(), directory.root(), config.diskReserveBytes(), clock, scheduler, threads.diskMonitor());
        this.configMapper = new PartitionConfigMapper(liveSettings, config.durability(), ports.schemas());
        this.files = new SegmentFileDeleter(clock, scheduler, threads.disk());
        this.logStarts = new LogStartOffsetManager(logs, threads.disk(), files);
        this.leaseWatch = new LeaseMonitor(lease.leaseHeld(), lease.brokerEpoch(), this::checkIsrs, scheduler);
        ReplicaEnvironment environment = new ReplicaEnvironment(
                config.nodeId(),
                threads.syncs(),
                diskReserve,
                leaseWatch,
                new AlterPartitionManager(
                        config.nodeId(),
                        lease.brokerEpoch(),
                        () -> image.get().nodes().size(),
                        stores.leadership(),
                        clock,
                        scheduler),
                new ReplicaConditionReporter(
                        config.nodeId(), lease.brokerEpoch(), stores.leadership(), clock, scheduler),
                logStarts,
                metrics,
                new UnsyncedAckGate(directory, config.durability(), threads.disk()),
                remote,
                node -> Demotion.causeOf(image.get(), node),
                damage);
        this.partitions = new ReplicaManager(environment, owners, logs, configMapper::partitionSettings);
        this.checkpointer = new Checkpointer(partitions, logs, clock, scheduler, threads.disk(), CHECKPOINT_INTERVAL);
        this.producerExpiry = new ProducerExpiryTask(
                ProducerExpiryTask.expiryOf(partitions),
                producers,
                Runtime.getRuntime().maxMemory() / PRODUCER_HEAP_DIVISOR,
                scheduler);
        this.isrShrinkTask = new IsrShrinkTask(
                partitions, () -> liveSettings.get().replication().lagTimeMax(), scheduler);
        this.retention = new RetentionTask(
                partitions,
                directory,
                logStarts,
                clock,
                scheduler,
                threads.readers(),
                new RetentionReporter(partitions, store, clock),
                settings.logRetentionCheckInterval());
        this.cleaner = new LogCleaner(
                partitions,
                logs,
                files,
                () -> cleanerSettings(liveSettings.get()),
                () -> metrics.writeLoad().bytes(),
                clock,
                scheduler,
                ports.random(),
                threads.cleaners());
        // Followers in the ISR may already have taken half of the reserve.
        this.shrinker = new TrimmedSegmentShrinker(
                partitions, cleaner, config.diskReserveBytes() / 8, clock, threads.cleaners());
        this.progressReporter = new ProgressReporter(partitions, store, clock, scheduler);
        this.recoveryReporter = new RecoveryReporter(
                config.nodeId(), lease.brokerEpoch(), partitions, stores.leadership(), clock, scheduler);
    }

    private static CleanerSettings cleanerSettings(BrokerSettings settings) {
        CleanerValues values = settings.cleaner();
        return new CleanerSettings(
                values.threads(),
                // The map is on the heap, and a node exits when that is full.
                Math.min(values.keyBytesMax(), Runtime.getRuntime().maxMemory() / 4),
                values.keyLoadFactor(),
                values.bufferBytes(),
                values.bytesPerSecondMax(),
                Duration.ofMillis(values.backoffMs()));
    }

    /** Makes the leaders check their ISRs now, and resume what has waited for the lease. */
    public void checkIsrs() {
        isrShrinkTask.checkNow();
    }

    /** Does without the usual intervals what helps a full disk, on this node or another. */
    public void relieveFullDisks() {
        checkIsrs();
        retention.makeRoom();
        if (diskReserve.lacksSpace()) {
            files.deleteNow();
            shrinker.makeRoom();
        }
    }

    public RetentionTask retention() {
        return retention;
    }

    public ReplicaManager partitions() {
        return partitions;
    }

    public PartitionSettings settingsOf(TopicInfo topic) {
        return configMapper.partitionSettings(topic);
    }

    public ProducerExpiryTask producerExpiry() {
        return producerExpiry;
    }

    public ReplayPacer replays() {
        return replays;
    }

    public DamageReports damage() {
        return damage;
    }

    public LogCleaner cleaner() {
        return cleaner;
    }

    public DiskReserve diskReserve() {
        return diskReserve;
    }

    public LogStartOffsetManager logStarts() {
        return logStarts;
    }

    public DirectoryContents contents() {
        return new DirectoryContents(partitions, directory);
    }

    public void read(MetricSink sink) {
        partitions.read(sink);
        diskReserve.read(sink);
        journal.read(sink);
        cleaner.read(sink);
        sink.value(BrokerMetrics.REPLAY_LIMIT, replays.currentLimit());
    }

    /** Follows the metadata, which opens the partitions, and starts the background services. */
    public void start(MetadataCache metadata) {
        diskReserve.start();
        metadata.addListener(partitions::apply);
        // It reports the logs that the partitions have just opened.
        metadata.addListener(recoveryReporter::apply);
        checkpointer.start();
        producerExpiry.start();
        isrShrinkTask.start();
        retention.start(settings.logInitialTaskDelay());
        openingProgress.start();
        if (settings.cleaner().enabled()) {
            cleaner.start();
        }
        progressReporter.start();
    }

    public void settingsChanged(BrokerSettings before, BrokerSettings now) {
        if (!now.cleaner().equals(before.cleaner())) {
            cleaner.settingsChanged();
        }
    }

    /** Closes the partitions. Completes when the shutdown is clean, so that the next start needs no recovery. */
    public CompletionStage<Void> stop(long brokerEpoch) {
        diskReserve.stop();
        checkpointer.stop();
        producerExpiry.stop();
        isrShrinkTask.stop();
        leaseWatch.stop();
        retention.stop();
        files.stop();
        openingProgress.stop();
        cleaner.stop();
        progressReporter.stop();
        recoveryReporter.stop();
        return partitions.close(brokerEpoch);
    }

    public void report(AlertSink alerts) {
        List<Partition> offline = partitions
                .all()
                .filter(each -> each.view().status() == PartitionView.Status.OFFLINE)
                .toList();
        if (!offline.isEmpty()) {
            Partition first = offline.get(0);
            alerts.report(
                    AlertKind.OFFLINE_REPLICAS,
                    "",
                    (offline.size() == 1 ? "1 replica has" : offline.size() + " replicas have")
                            + " a failed disk or log.",
                    List.of(new AlertSink.Detail(
                            AlertSink.Right.DESCRIBE_TOPIC,
                            first.key().topic(),
                            "Partition " + first.key() + ": " + AlertSink.firstLine(first.offlineCause()) + ".")));
        }
        cleaner.forEachFailure((key, reason) -> alerts.report(
                AlertKind.COMPACTION_FAILING, key.topic(), "Cannot compact partition " + key + ": " + reason));
    }
}
