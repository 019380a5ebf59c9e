package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one link on the coordinator. Thread-safe.
 *
 * <p>It has two loops. One makes passes over the source. The other needs only this cluster, so that a failover never waits for a source
 * that is gone: it completes promotions, and reports the status.
 */
final class LinkSession {

    private static final System.Logger LOG = System.getLogger(LinkSession.class.getName());
    private static final Duration PASS_PAUSE_MIN = Duration.ofSeconds(2);
    private static final Duration PASS_PAUSE_MAX = Duration.ofSeconds(8);

    /** The pause is this many times as long as the pass, which limits the load on a large source. */
    private static final int PASS_PAUSE_FACTOR = 4;

    private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SAMPLE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration LONG_PAUSE = Duration.ofMinutes(1);

    private final LinkEnvironment node;
    private final String name;
    private final LagTracker lags = new LagTracker();
    private final OutageLogger passes;
    private final OutageLogger reports;
    private final OutageLogger encryption;
    private final LastingFindings lasting;
    private final PeriodicTask passLoop;
    private final PeriodicTask statusLoop;
    private volatile long passBeganNanos;
    private volatile long unpausedAtNanos;

    private volatile List<LinkFinding> findings = List.of();

    /** The partitions that wait for an operator. Their leaders forget that when the link stops. */
    private volatile List<LinkFinding> stopped = List.of();

    private volatile SourceSync.Copied copied = new SourceSync.Copied(0, -1);
    private volatile UncopiedPartitions uncopied = UncopiedPartitions.NONE;
    private volatile @Nullable DescribedLink status;
    private volatile boolean closed;

    // Guarded by this object's lock.
    private @Nullable SourceSync sync;
    private @Nullable CompletionStage<Void> restored;
    private CompletionStage<?> lastPass = CompletableFuture.completedFuture(null);

    LinkSession(LinkEnvironment node, String name) {
        this.node = node;
        this.name = name;
        this.unpausedAtNanos = node.clock().monotonicNanos();
        this.lasting = new LastingFindings(node, name);
        this.passes = new OutageLogger(node.clock(), LOG, "Reading the source of link " + name);
        this.reports = new OutageLogger(node.clock(), LOG, "Storing the status of link " + name);
        this.encryption = new OutageLogger(node.clock(), LOG, "Encrypting the credentials of link " + name);
        this.passLoop = new PeriodicTask(
                node.scheduler(),
                this::pauseAfterPass,
                () -> {
                    passBeganNanos = node.clock().monotonicNanos();
                    return pass();
                },
                passes::failed);
        this.statusLoop =
                new PeriodicTask(node.scheduler(), () -> STATUS_INTERVAL, this::storeStatus, encryption::failed);
    }

    void start() {
        node.pause(Duration.ZERO).thenRun(passLoop::startNow).thenRun(statusLoop::startNow);
    }

    synchronized void close() {
        closed = true;
        passLoop.stop();
        statusLoop.stop();
        if (sync != null) {
            sync.client().source().close();
        }
    }

    /** The last status, or null before the first. */
    @Nullable
    DescribedLink lastStatus() {
        return status;
    }

    LinkDefinition definition() {
        LinkDefinition link = LinkDefinition.in(node.image()).get(name);
        if (link == null || closed) {
            throw new LinkException(
                    ErrorCode.NOT_CONTROLLER, "the link " + name + " was deleted, or another node runs it now");
        }
        return link;
    }

    private synchronized SourceSync sync() {
        LinkDefinition link = definition();
        SourceSync current = sync;
        if (current == null || !current.client().definition().equals(link)) {
            if (current != null) {
                current.client().source().close();
                sync = null;
            }
            current = new SourceSync(node, node.ports().open(link, node.clock()), lags);
            sync = current;
        }
        return current;
    }

    /** Runs a pass after those that were requested before. */
    private <T> CompletionStage<T> inTurn(Function<SourceSync, CompletionStage<T>> pass) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletionStage<?> before;
        synchronized (this) {
            before = lastPass;
            lastPass = done;
        }
        return before.thenCompose(turn -> {
                    SourceSync current = sync();
                    return pass.apply(current).whenComplete((result, failure) -> {
                        if (current.copied().readAtMillis() > copied.readAtMillis()) {
                            copied = current.copied();
                        }
                    });
                })
                .whenComplete((result, failure) -> done.complete(null));
    }

    private Duration pauseAfterPass() {
        long pause = PASS_PAUSE_FACTOR * (node.clock().monotonicNanos() - passBeganNanos);
        return Duration.ofNanos(Math.max(PASS_PAUSE_MIN.toNanos(), Math.min(PASS_PAUSE_MAX.toNanos(), pause)));
    }

    /** Makes a pass over the source, as far as the link's mode allows. Never fails. */
    CompletionStage<Void> pass() {
        return Stages.call(() -> switch (definition().mode()) {
                    case FAILED_OVER -> CompletableFuture.completedFuture(List.<LinkFinding>of());
                    case PAUSED ->
                        samplePaused()
                                .thenApply(done -> lasting.list().stream()
                                        .filter(each -> Findings.isAboutPartitionOf(each, topics()))
                                        .toList());
                    case RUNNING, PROMOTED ->
                        inTurn(current -> current.run(null))
                                .whenComplete((found, failure) ->
                                        uncopied = failure == null ? UncopiedPartitions.NONE : uncopied)
                                .thenCompose(found -> lasting.onPass(Stream.concat(found.stream(), stopped.stream())
                                                .toList())
                                        .thenApply(stored -> found));
                })
                .handle((found, failure) -> {
                    if (failure == null) {
                        passes.succeeded();
                        findings = found;
                    } else if (!closed) {
                        passes.failed(failure);
                        findings = List.of(Findings.blocking(Findings.SOURCE, Findings.cause(failure)));
                    }
                    return null;
                });
    }

    private CompletionStage<Void> storeStatus() {
        return Stages.call(() -> restore().thenCompose(done -> update()))
                .thenCompose(node.ports().reports()::write)
                .handle((done, failure) -> log(reports, failure))
                .thenCompose(stored -> new CredentialEncryption(node).update(definition()))
                .thenRun(encryption::succeeded);
    }

    private boolean log(OutageLogger operation, @Nullable Throwable failure) {
        if (failure == null) {
            operation.succeeded();
        } else if (!closed) {
            operation.failed(failure);
        }
        return failure == null;
    }

    /** Whether a pause lasts, and the lag does not show it. Groups keep committing in a source that receives no records. */
    boolean hasLongPause() {
        DescribedLink last = status;
        return last != null
                && last.state().equals(LinkDefinition.Mode.PAUSED.label())
                && last.lagMs() < LONG_PAUSE.toMillis()
                && node.clock().monotonicNanos() - unpausedAtNanos > LONG_PAUSE.toNanos();
    }

    /** Says which groups, or settings of groups, the link cannot see. */
    Stream<LinkFinding> hiddenGroups() {
        return findings.stream().filter(Findings::isAboutHiddenGroups);
    }

    /** Why the credentials are not encrypted although this node has a key, or null. */
    @Nullable
    String encryptionFailure() {
        return encryption.current();
    }

    /** What the link could not copy when it last reached the source. A failover loses it. */
    List<LinkFinding> lastProblems() {
        return Stream.concat(lasting.list().stream(), Findings.ofSkippedRecords(node.image(), name).stream())
                .toList();
    }

    /** Loads the last report before it is replaced. Its ends are all that is known about a source that is gone. */
    private synchronized CompletionStage<Void> restore() {
        if (restored == null || restored.toCompletableFuture().isCompletedExceptionally()) {
            restored = node.ports().reports().read(name).thenAccept(lags::restore);
        }
        return restored;
    }

    /** Returns the status, with the source's current ends if it responds soon. */
    CompletionStage<DescribedLink> describe() {
        CompletableFuture<?> sampled = definition().mode() == LinkDefinition.Mode.FAILED_OVER
                ? CompletableFuture.completedFuture(null)
                : sample();
        return Stages.atMost(
                        CompletableFuture.allOf(sampled, restore().toCompletableFuture()),
                        SAMPLE_TIMEOUT,
                        node.scheduler())
                .thenCompose(over -> Progress.read(node, LocalTopic.infos(topics())))
                .thenApply(this::describe);
    }

    /** The caller ignores a failure, which the passes report. */
    CompletableFuture<?> sample() {
        return Stages.call(() -> definition().mode() == LinkDefinition.Mode.PAUSED
                        ? samplePaused()
                        : sync().sampleEnds().thenAccept(ends -> {}))
                .toCompletableFuture();
    }

    private CompletionStage<Void> samplePaused() {
        SourceSync current = sync();
        return current.sampleEnds()
                .thenCompose(ends -> current.sampleUncopied())
                .thenAccept(found -> uncopied = found);
    }

    private DescribedLink describe(Progress progress) {
        List<LocalTopic> topics = topics();
        lags.retain(topics.stream().map(topic -> topic.info().id()).collect(Collectors.toSet()));
        LinkDefinition link = definition();
        List<LinkFinding> current =
                new ArrayList<>(link.mode() == LinkDefinition.Mode.FAILED_OVER ? List.of() : findings);
        current.addAll(Findings.ofSkippedRecords(node.image(), name));
        Map<String, Long> missing =
                link.mode() == LinkDefinition.Mode.FAILED_OVER ? Map.of() : uncopied.byTopic(node.image());
        if (link.mode() == LinkDefinition.Mode.PAUSED) {
            missing.forEach((topic, offsets) -> current.add(Findings.blocking(
                    Findings.topic(topic),
                    "the source has new partitions with " + offsets
                            + " offsets, which count as lag. Resume the link to copy them")));
        }
        DescribedLink described =
                new LinkStatus(link, progress, lags, node.clock().wallMillis()).describe(topics, current, copied);
        missing.values().forEach(offsets -> described.setLagRecords(described.lagRecords() + offsets));
        if (link.mode() != LinkDefinition.Mode.PAUSED) {
            unpausedAtNanos = node.clock().monotonicNanos();
        }
        status = described;
        stopped = topics.stream()
                .flatMap(topic -> Findings.ofStoppedPartition(topic, progress).stream())
                .toList();
        return described;
    }

    List<LocalTopic> topics() {
        return LocalTopic.of(node.image(), name);
    }

    /** Moves the topics on whose boundaries are committed, and returns the status. */
    CompletionStage<DescribedLink> update() {
        List<LocalTopic> topics = topics();
        boolean failedOver = definition().mode() == LinkDefinition.Mode.FAILED_OVER;
        return Progress.read(node, LocalTopic.infos(topics)).thenCompose(progress -> {
            List<ConfigChange> changes = new ArrayList<>();
            topics.forEach(topic -> next(topic, progress, failedOver).ifPresent(changes::add));
            describe(progress);
            return storeGaps(failedOver ? topics : List.of())
                    .thenCompose(stored -> LocalTopic.commit(node, changes))
                    .thenApply(done -> describe(progress));
        });
    }

    /** Precedes the failover of these topics, so that no new record takes an offset that the source has used. */
    CompletionStage<Void> storeGaps(List<LocalTopic> topics) {
        Map<PartitionId, OffsetGap> gaps = topics.stream()
                .filter(LocalTopic::isCopying)
                .flatMap(topic -> IntStream.range(0, topic.partitionCount()).mapToObj(topic::id))
                .collect(Collectors.toMap(id -> id, id -> OffsetGap.NONE.deferred(lags.sourceEnd(id))));
        return gaps.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : node.metadata().updateEntries(entries -> OffsetGap.store(entries, gaps, Set.of()));
    }

    private Optional<ConfigChange> next(LocalTopic topic, Progress progress, boolean failedOver) {
        LinkedTopic link = topic.link();
        if (topic.isCopying()) {
            // A boundary in a topic that is being copied means that a restore has lost its promotion.
            boolean hasBoundary = IntStream.range(0, topic.partitionCount())
                    .mapToObj(index -> progress.of(topic.id(index)))
                    .anyMatch(report -> report != null && report.copiedEnd() >= 0);
            if (hasBoundary) {
                return Optional.of(topic.changeTo(link.with(LinkedTopic.State.FAILING_OVER)));
            }
            return failedOver ? Optional.of(topic.failOver(node.clock().wallMillis())) : Optional.empty();
        }
        if (link.state().isFinal() || !progress.all(topic.info(), report -> report.boundary() >= 0)) {
            return Optional.empty();
        }
        return Optional.of(topic.changeTo(new LinkedTopic(
                link.link(),
                link.copyId(),
                link.sourceTopicId(),
                link.state() == LinkedTopic.State.PROMOTING
                        ? LinkedTopic.State.PROMOTED
                        : LinkedTopic.State.FAILED_OVER,
                progress.values(topic.info(), report -> report.copiedEnd()),
                progress.values(topic.info(), report -> report.boundary()))));
    }

    /** See {@link Promotion}. */
    CompletionStage<Promotion.Result> promote(@Nullable Set<String> topics) {
        return inTurn(current -> new Promotion(node, current, lags, topics).attempt());
    }
}
