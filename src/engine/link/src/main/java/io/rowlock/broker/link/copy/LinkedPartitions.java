package io.rowlock.broker.link.copy;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.LinkedLog;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.SerialExecutor;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.LinkProgressRequest;
import io.rowlock.protocol.message.LinkProgressResponse;
import io.rowlock.protocol.message.LinkProgressResponse.LedPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves the linked partitions that this node leads: copies them, writes their boundaries, and reports their progress. It has no timer
 * while the cluster has no linked topics. Thread-safe.
 */
public final class LinkedPartitions {

    private static final System.Logger LOG = System.getLogger(LinkedPartitions.class.getName());
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** A promoted partition lacks its boundary only after an unclean election. */
    private static final Duration PROMOTED_INTERVAL = Duration.ofSeconds(5);

    private final LinkEnvironment environment;
    private final SerialExecutor executor =
            new SerialExecutor(failure -> LOG.log(System.Logger.Level.ERROR, "A task of a link failed", failure));
    private final HistoryWriter history;
    private final BoundedLog failures;
    private final Map<String, AtomicLong> copiedBytes = new ConcurrentHashMap<>();

    // Confined to the executor.
    private final Map<String, LinkCopier> copiers = new TreeMap<>();
    private final Map<String, String> unusable = new HashMap<>();
    private final Map<CopyHistory.Key, List<Long>> aborted = new HashMap<>();
    private final Set<Partition> writingBoundary = new HashSet<>();
    private Scheduler.@Nullable Timer timer;
    private boolean stopped;

    public LinkedPartitions(LinkEnvironment environment) {
        this.environment = environment;
        this.history = new HistoryWriter(environment, executor);
        this.failures = new BoundedLog(LOG, environment.clock(), 5, Duration.ofMinutes(1));
    }

    /** Listens to metadata changes. */
    public void onChange(MetadataImage next) {
        if (!LinkDefinition.in(next).isEmpty() || !copiedBytes.isEmpty() || hasLinkedTopics(next)) {
            environment.partitions().settled(List.of()).thenRunAsync(this::update, executor);
        }
    }

    private static boolean hasLinkedTopics(MetadataImage image) {
        return image.topics().stream().anyMatch(topic -> LinkedTopic.wasLinked(topic.configs()));
    }

    private void update() {
        executor.assertOwned();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (stopped) {
            return;
        }
        MetadataImage image = environment.image();
        if (hasLinkedTopics(image)) {
            boolean active = image.topics().stream().anyMatch(topic -> LinkedTopic.isLinked(topic.configs()));
            timer = environment
                    .scheduler()
                    .schedule(active ? INTERVAL : PROMOTED_INTERVAL, () -> executor.execute(this::update));
        }
        Map<String, List<Partition>> copying = new TreeMap<>();
        for (Partition partition : led(image, topic -> LinkedTopic.wasLinked(topic.configs()))) {
            LinkedTopic link = partition.settings().link();
            if (link != null && link.state() == LinkedTopic.State.COPYING) {
                copying.computeIfAbsent(link.link(), name -> new ArrayList<>()).add(partition);
            } else if (link != null && mayLackBoundary(partition, link)) {
                writeBoundary(partition, link);
            }
        }
        updateCopiers(LinkDefinition.in(image), copying);
    }

    private List<Partition> led(MetadataImage image, Predicate<TopicInfo> wanted) {
        List<Partition> led = new ArrayList<>();
        for (TopicInfo topic : image.topics().stream().filter(wanted).toList()) {
            for (PartitionInfo info : topic.partitions()) {
                Partition partition = info.leader() == environment.nodeId()
                        ? environment
                                .partitions()
                                .find(topic.id(), "", info.index())
                                .partition()
                        : null;
                if (partition != null && partition.view().status() == PartitionView.Status.LEADING) {
                    led.add(partition);
                }
            }
        }
        return led;
    }

    private static boolean mayLackBoundary(Partition partition, LinkedTopic link) {
        LogSnapshot log = partition.view().snapshot();
        return log != null && link.needsBoundary(partition.key().index(), log.startOffset());
    }

    /** After a failure, the next {@link #update} tries again. */
    private void writeBoundary(Partition partition, LinkedTopic link) {
        if (!writingBoundary.add(partition)) {
            return;
        }
        partition
                .linkedLog()
                .state()
                .thenCompose(state -> state != null && state.readOnly()
                        ? reportAndAbort(partition, link, state.view().leaderEpoch())
                        : CompletableFuture.completedStage(List.<ActiveProducer>of()))
                .whenCompleteAsync(
                        (producers, failure) -> {
                            writingBoundary.remove(partition);
                            if (failure != null) {
                                failures.log(
                                        System.Logger.Level.WARNING,
                                        () -> "Partition " + partition
                                                + " stays read-only until PostgreSQL has stored which transactions"
                                                + " its failover aborts: " + LinkException.describe(failure));
                            } else if (!producers.isEmpty()) {
                                aborted.put(
                                        new CopyHistory.Key(
                                                link.copyId(), partition.key().index()),
                                        ids(producers));
                            }
                        },
                        executor);
    }

    /**
     * Stores the loss first, because the boundary clears the producer state that it comes from. Copying has ended, so the open
     * transactions stay the same within the leader epoch.
     */
    private CompletionStage<List<ActiveProducer>> reportAndAbort(
            Partition partition, LinkedTopic link, int leaderEpoch) {
        BooleanSupplier leads = () -> partition.view().leaderEpoch() == leaderEpoch;
        return partition
                .activeProducers()
                .thenApply(all -> all.stream()
                        .filter(producer -> producer.txnFirstOffset() >= 0)
                        .sorted(Comparator.comparingLong(ActiveProducer::txnFirstOffset))
                        .toList())
                .thenCompose(open -> open.isEmpty() || !leads.getAsBoolean()
                        ? CompletableFuture.completedFuture(null)
                        : report(partition, link, open))
                .thenCompose(stored -> leads.getAsBoolean()
                        ? partition.linkedLog().writeBoundary()
                        : CompletableFuture.completedStage(List.of()));
    }

    private static List<Long> ids(List<ActiveProducer> producers) {
        return producers.stream().map(ActiveProducer::producerId).toList();
    }

    /** The source may have committed these transactions, so what an operator must save there begins below the copied end. */
    private CompletionStage<Void> report(Partition partition, LinkedTopic link, List<ActiveProducer> producers) {
        long first = producers.get(0).txnFirstOffset();
        Loss loss = new Loss(
                "the failover of link " + link.link(),
                partition.key().topic(),
                List.of(partition.key().index()),
                "Transactions in partition " + partition + " are aborted from offset " + first
                        + " on. They may be committed in the source, and in other partitions. Their producers are "
                        + ids(producers) + ".");
        return environment.image().entries().get(Loss.STORED).containsKey(loss.id())
                ? CompletableFuture.completedFuture(null)
                : environment.metadata().updateEntries(entries -> Loss.report(entries, List.of(loss)));
    }

    private void updateCopiers(Map<String, LinkDefinition> links, Map<String, List<Partition>> copying) {
        copiedBytes.keySet().retainAll(links.keySet());
        links.keySet().forEach(name -> copiedBytes.putIfAbsent(name, new AtomicLong()));
        for (String name : List.copyOf(copiers.keySet())) {
            LinkCopier copier = Objects.requireNonNull(copiers.get(name));
            if (!copying.containsKey(name) || !copier.definition().equals(links.get(name))) {
                copiers.remove(name);
                copier.close();
            }
        }
        unusable.clear();
        copying.forEach((name, partitions) -> {
            LinkDefinition link = links.get(name);
            if (link == null
                    || link.mode() == LinkDefinition.Mode.PAUSED
                    || link.mode() == LinkDefinition.Mode.FAILED_OVER) {
                return;
            }
            try {
                copiers.computeIfAbsent(name, any -> newCopier(link)).update(partitions);
            } catch (LinkException e) {
                unusable.put(
                        name, "node " + environment.nodeId() + " cannot use the link's settings: " + e.getMessage());
            }
        });
    }

    private LinkCopier newCopier(LinkDefinition link) {
        return new LinkCopier(
                environment,
                environment.ports().open(link, environment.clock()),
                history,
                executor,
                Objects.requireNonNull(copiedBytes.get(link.name())));
    }

    /** Serves LinkProgress. */
    public CompletionStage<LinkProgressResponse> progress(LinkProgressRequest request) {
        Set<UUID> ids = new HashSet<>(request.topics());
        List<Partition> led = led(environment.image(), topic -> ids.contains(topic.id()));
        return Stages.forEach(
                        led,
                        partition -> partition
                                .linkedLog()
                                .state()
                                .thenApplyAsync(
                                        state -> Optional.ofNullable(state).map(known -> describe(partition, known)),
                                        executor))
                .thenApply(all -> new LinkProgressResponse()
                        .setKeyId(environment.ports().keys().currentId())
                        .setPartitions(all.stream().flatMap(Optional::stream).toList()));
    }

    /**
     * An operator seals a topic and promotes its copy. This cluster then loses its database before any snapshot has the seal, and the
     * rebuild makes the topic writable in both clusters. A leader therefore reports a seal only once it has stored it.
     */
    private boolean awaitsSnapshot(UUID topicId) {
        boolean isStored = environment.ports().storedSeals().test(topicId);
        TopicInfo topic = environment.image().topic(topicId);
        return !isStored && topic != null && LinkedTopic.isSealed(topic.configs());
    }

    private LedPartition describe(Partition partition, LinkedLog.State state) {
        executor.assertOwned();
        PartitionView view = state.view();
        LedPartition progress = new LedPartition()
                .setTopicId(partition.key().topicId())
                .setIndex(partition.key().index())
                .setLeaderEpoch(view.leaderEpoch())
                .setLogEnd(view.endOffset())
                .setHighWatermark(view.highWatermark())
                .setLastStableOffset(view.lastStableOffset())
                .setSealed(state.sealed() && !awaitsSnapshot(partition.key().topicId()));
        LinkedTopic link = partition.settings().link();
        LinkBoundary boundary = state.boundary();
        if (boundary != null) {
            progress.setCopiedEnd(boundary.copiedEnd())
                    .setBoundary(boundary.offset() < view.highWatermark() ? boundary.offset() : -1)
                    .setAbortedProducers(aborted.getOrDefault(
                            new CopyHistory.Key(
                                    boundary.copyId(), partition.key().index()),
                            List.of()));
        } else if (link != null && link.state() == LinkedTopic.State.COPYING) {
            LinkCopier copier = copiers.get(link.link());
            PartitionCopy copy =
                    copier == null ? null : copier.copyOf(partition.key().id());
            if (copy != null && copy.isFor(partition, view.leaderEpoch(), link)) {
                copy.describe(progress);
            } else {
                progress.setProblem(unusable.get(link.link()));
            }
        }
        return progress;
    }

    public void read(MetricSink sink) {
        copiedBytes.forEach((link, bytes) -> sink.value(BrokerMetrics.LINK_COPIED_BYTES, bytes.get(), link));
    }

    public void stop() {
        executor.execute(() -> {
            stopped = true;
            update();
            copiers.values().forEach(LinkCopier::close);
            copiers.clear();
        });
    }
}
