package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkDefinition.Mode;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Promotes, fails over and seals topics, on the coordinator. A client repeats each request until it waits for nothing. */
record TopicMoves(LinkEnvironment node, LinkCoordinator coordinator, LinkDefinitions definitions) {

    private static final Duration LAST_SAMPLE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int POLLS_MAX = 60;
    private static final int REASONS_MAX = 100;

    CompletionStage<AlterLinkResponse> promote(AlterLinkRequest request) {
        LinkSession session = coordinator.session(request.name());
        Mode mode = session.definition().mode();
        boolean whole = request.topics().isEmpty();
        if (mode == Mode.FAILED_OVER) {
            throw LinkException.invalid(
                    "the link " + request.name() + " has failed over, so there is nothing to promote");
        }
        if (selected(session, request).stream().noneMatch(LocalTopic::isCopying) && !(whole && mode.followsSource())) {
            return awaitBoundaries(session, request, List.of());
        }
        if (mode == Mode.PAUSED) {
            throw LinkException.invalid("the link " + request.name() + " is paused. Run rowlock link resume first");
        }
        return session.promote(whole ? null : Set.copyOf(request.topics())).thenCompose(result -> {
            if (!result.waitingFor().isEmpty()) {
                return CompletableFuture.completedFuture(response(session, request, result.waitingFor(), List.of()));
            }
            CompletionStage<Void> ended = whole
                    ? definitions.setMode(request.name(), Set.of(Mode.RUNNING, Mode.PAUSED), Mode.PROMOTED)
                    : CompletableFuture.completedFuture(null);
            return ended.thenCompose(done -> awaitBoundaries(session, request, result.notes()));
        });
    }

    CompletionStage<AlterLinkResponse> failOver(AlterLinkRequest request) {
        LinkSession session = coordinator.session(request.name());
        if (selected(session, request).stream().noneMatch(LocalTopic::isCopying)
                && !session.definition().mode().followsSource()) {
            return awaitBoundaries(session, request, session.lastProblems());
        }
        // A source that still responds makes the report exact.
        return Stages.atMost(session.sample(), LAST_SAMPLE_TIMEOUT, node.scheduler())
                .thenCompose(over -> request.topics().isEmpty()
                        ? prepareFailover(session.definition())
                        : CompletableFuture.completedFuture(null))
                .thenCompose(over -> request.topics().isEmpty()
                        ? definitions.setMode(request.name(), Set.of(Mode.values()), Mode.FAILED_OVER)
                        : CompletableFuture.completedFuture(null))
                .thenCompose(done -> session.storeGaps(selected(session, request)))
                .thenCompose(done -> LocalTopic.commit(
                        node,
                        selected(session, request).stream()
                                .filter(LocalTopic::isCopying)
                                .map(topic -> topic.failOver(node.clock().wallMillis()))
                                .toList()))
                .thenCompose(done -> awaitBoundaries(session, request, session.lastProblems()));
    }

    private CompletionStage<Void> prepareFailover(LinkDefinition link) {
        return Stages.forEach(node.ports().copiers(), copier -> copier.beforeFailover(link))
                .thenApply(done -> null);
    }

    private static List<LocalTopic> selected(LinkSession session, AlterLinkRequest request) {
        List<LocalTopic> all = session.topics();
        Set<String> missing = new TreeSet<>(request.topics());
        List<LocalTopic> selected = missing.isEmpty()
                ? all
                : all.stream().filter(topic -> missing.remove(topic.name())).toList();
        if (!missing.isEmpty()) {
            throw LinkException.invalid("the link " + request.name() + " does not copy the topic "
                    + missing.iterator().next() + ". Run rowlock link status to see its topics");
        }
        return selected;
    }

    private CompletionStage<AlterLinkResponse> awaitBoundaries(
            LinkSession session, AlterLinkRequest request, List<LinkFinding> notes) {
        long deadline = node.clock().monotonicNanos() + POLL.toNanos() * POLLS_MAX;
        return poll(
                        deadline,
                        () -> session.update()
                                .thenApply(status -> selected(session, request).stream()
                                        .filter(topic -> !topic.link().state().isFinal())
                                        .map(
                                                topic -> Findings.topic(topic.name())
                                                        + ": its partitions have not all committed the boundary. Each needs a leader and its minimum ISR")
                                        .toList()))
                .thenApply(waiting -> response(session, request, waiting, notes));
    }

    private CompletionStage<List<String>> poll(long deadlineNanos, Supplier<CompletionStage<List<String>>> reasons) {
        return reasons.get()
                .thenCompose(waiting -> waiting.isEmpty() || node.clock().monotonicNanos() - deadlineNanos > 0
                        ? CompletableFuture.completedFuture(waiting)
                        : node.pause(POLL).thenCompose(over -> poll(deadlineNanos, reasons)));
    }

    private static AlterLinkResponse response(
            LinkSession session, AlterLinkRequest request, List<String> waiting, List<LinkFinding> notes) {
        return new AlterLinkResponse()
                .setTopics(selected(session, request).stream()
                        .map(LocalTopic::name)
                        .toList())
                .setWaitingFor(waiting.stream().limit(REASONS_MAX).toList())
                .setFindings(notes);
    }

    CompletionStage<AlterLinkResponse> seal(List<String> names, boolean sealed) {
        if (names.isEmpty()) {
            throw LinkException.invalid("name at least one topic");
        }
        List<String> distinct = names.stream().distinct().toList();
        existing(distinct);
        List<ConfigChange> changes = distinct.stream()
                .map(name -> new ConfigChange(
                        new ConfigResource.Topic(name),
                        (current, overrides) ->
                                new ConfigChange.Decision.Replace(LinkedTopic.withSeal(current, sealed))))
                .toList();
        long deadline = node.clock().monotonicNanos() + POLL.toNanos() * POLLS_MAX;
        return LocalTopic.commit(node, changes)
                .thenCompose(done -> poll(deadline, () -> {
                    List<TopicInfo> topics = existing(distinct);
                    return Progress.read(node, topics)
                            .thenApply(progress -> topics.stream()
                                    .filter(topic -> !progress.all(topic, report -> report.sealed() == sealed))
                                    .map(topic -> Findings.topic(topic.name())
                                            + ": not all its leaders have applied the change"
                                            + (sealed ? ", and stored it in their metadata snapshot" : ""))
                                    .limit(REASONS_MAX)
                                    .toList());
                }))
                .thenApply(
                        waiting -> new AlterLinkResponse().setTopics(distinct).setWaitingFor(waiting));
    }

    private List<TopicInfo> existing(List<String> names) {
        MetadataImage image = node.image();
        return names.stream()
                .map(name -> Optional.ofNullable(image.topic(name))
                        .orElseThrow(
                                () -> new LinkException(ErrorCode.RESOURCE_NOT_FOUND, "there is no topic " + name)))
                .toList();
    }
}
