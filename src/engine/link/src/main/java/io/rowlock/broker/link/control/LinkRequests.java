package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkDefinition.Mode;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves AlterLink and DescribeLinks. Any node takes them from a client, and forwards them to the coordinator. The results never fail.
 * Thread-safe.
 */
public final class LinkRequests {

    private static final Duration TIMEOUT = Duration.ofSeconds(18);
    private static final Duration FORWARD_TIMEOUT = TIMEOUT.plusSeconds(2);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(1);
    private static final int FINDINGS_MAX = 1_000;

    /** A message may repeat a name from the request, and must fit a string of the protocol. */
    private static final int MESSAGE_LENGTH_MAX = 4_000;

    private final LinkEnvironment node;
    private final LinkCoordinator coordinator;
    private final LinkDefinitions definitions;
    private final TopicMoves moves;

    public LinkRequests(LinkEnvironment node, LinkCoordinator coordinator) {
        this.node = node;
        this.coordinator = coordinator;
        this.definitions = new LinkDefinitions(node, coordinator);
        this.moves = new TopicMoves(node, coordinator, definitions);
    }

    public static AlterLinkResponse alterError(ErrorCode error, @Nullable String message) {
        return new AlterLinkResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    public static DescribeLinksResponse describeError(ErrorCode error, @Nullable String message) {
        return new DescribeLinksResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    /** Takes a client's request. Its next request to this node sees the change. */
    public CompletionStage<AlterLinkResponse> forward(AlterLinkRequest request) {
        return forward(ApiKey.ALTER_LINK, request, AlterLinkResponse.class, LinkRequests::alterError)
                .thenCompose(response ->
                        response.errorCode() != 0 || !response.waitingFor().isEmpty()
                                ? CompletableFuture.completedFuture(response)
                                : Stages.atMost(
                                                node.metadata().catchUp().toCompletableFuture(),
                                                CATCH_UP_TIMEOUT,
                                                node.scheduler())
                                        .thenApply(current -> response));
    }

    /** Takes a client's request. */
    public CompletionStage<DescribeLinksResponse> forward(DescribeLinksRequest request) {
        if (!request.originsOf().isEmpty()) {
            return CompletableFuture.completedFuture(origins(request.originsOf()));
        }
        return forward(ApiKey.DESCRIBE_LINKS, request, DescribeLinksResponse.class, LinkRequests::describeError);
    }

    private <R extends ApiMessage> CompletionStage<R> forward(
            ApiKey api, ApiMessage request, Class<R> type, BiFunction<ErrorCode, String, R> error) {
        return node.peers()
                .send(node.image().firstActiveNode(), api, request, type, FORWARD_TIMEOUT)
                .exceptionally(failure -> error.apply(
                        ErrorCode.NOT_CONTROLLER,
                        "the links' coordinator does not respond: " + LinkException.describe(failure)));
    }

    private DescribeLinksResponse origins(List<String> names) {
        Set<String> wanted = new HashSet<>(names);
        return new DescribeLinksResponse()
                .setOrigins(LocalTopic.all(node.image()).stream()
                        .filter(topic -> topic.link().state().isFinal() && wanted.contains(topic.name()))
                        .map(topic -> new TopicOrigin()
                                .setName(topic.name())
                                .setSourceTopicId(topic.link().sourceTopicId())
                                .setCopiedEnds(topic.link().copiedEnds()))
                        .toList());
    }

    /** Runs a request on the coordinator. */
    public CompletionStage<AlterLinkResponse> alter(AlterLinkRequest request) {
        LinkOperation operation = LinkOperation.forCode(request.operation());
        if (operation == null) {
            return CompletableFuture.completedFuture(
                    alterError(ErrorCode.INVALID_REQUEST, "unknown operation " + request.operation()));
        }
        boolean usesSource = Set.of(LinkOperation.CHECK, LinkOperation.CREATE, LinkOperation.UPDATE)
                .contains(operation);
        return run(
                        () -> node.metadata().catchUp().thenCompose(current -> alter(operation, request)),
                        usesSource ? ErrorCode.BROKER_NOT_AVAILABLE : ErrorCode.NOT_CONTROLLER,
                        LinkRequests::alterError)
                .thenApply(response -> operation == LinkOperation.PROMOTE
                                && response.errorCode() == ErrorCode.BROKER_NOT_AVAILABLE.code()
                        // A broker of the source may be restarting.
                        ? new AlterLinkResponse()
                                .setWaitingFor(List.of(Findings.SOURCE + ": " + response.errorMessage()))
                        : response.setFindings(response.findings().stream()
                                .sorted(Comparator.comparing(finding -> !finding.blocking()))
                                .limit(FINDINGS_MAX)
                                .toList()));
    }

    private CompletionStage<AlterLinkResponse> alter(LinkOperation operation, AlterLinkRequest request) {
        String name = request.name();
        return switch (operation) {
            case CHECK -> definitions.check(request);
            case CREATE -> definitions.create(request);
            case UPDATE -> definitions.update(request);
            case PAUSE -> done(definitions.setMode(name, Set.of(Mode.RUNNING), Mode.PAUSED));
            case RESUME -> done(definitions.setMode(name, Set.of(Mode.PAUSED), Mode.RUNNING));
            case DELETE -> done(definitions.delete(name));
            case PROMOTE -> moves.promote(request);
            case FAILOVER -> moves.failOver(request);
            case SEAL -> moves.seal(request.topics(), true);
            case UNSEAL -> moves.seal(request.topics(), false);
        };
    }

    private static CompletionStage<AlterLinkResponse> done(CompletionStage<Void> change) {
        return change.thenApply(committed -> new AlterLinkResponse());
    }

    /** Runs a request on the coordinator. */
    public CompletionStage<DescribeLinksResponse> describe(DescribeLinksRequest request) {
        MetadataImage image = node.image();
        String name = request.name();
        Set<String> names = name == null ? LinkDefinition.in(image).keySet() : Set.of(name);
        List<String> sealed = image.topics().stream()
                .filter(topic -> LinkedTopic.isSealed(topic.configs()))
                .map(TopicInfo::name)
                .sorted()
                .toList();
        return run(
                () -> Stages.forEach(names, each -> coordinator.session(each).describe())
                        .thenApply(links ->
                                new DescribeLinksResponse().setLinks(links).setSealedTopics(sealed)),
                ErrorCode.NOT_CONTROLLER,
                LinkRequests::describeError);
    }

    private <R> CompletionStage<R> run(
            Supplier<CompletionStage<R>> work, ErrorCode onTimeout, BiFunction<ErrorCode, String, R> error) {
        CompletionStage<R> result = Stages.call(() -> {
                    coordinator.requireActive();
                    return work.get();
                })
                .exceptionally(failure -> {
                    String message = Findings.cause(failure);
                    return error.apply(
                            errorOf(failure), message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)));
                });
        return Stages.limit(
                result,
                node.scheduler(),
                TIMEOUT,
                () -> error.apply(
                        onTimeout,
                        "the source or PostgreSQL has not responded within " + TIMEOUT.toSeconds()
                                + " s. The request may still take effect: run rowlock link status"));
    }

    private static ErrorCode errorOf(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof LinkException known) {
            return known.error();
        }
        return cause instanceof MetadataUnavailableException
                ? ErrorCode.NOT_CONTROLLER
                : ErrorCode.UNKNOWN_SERVER_ERROR;
    }
}
