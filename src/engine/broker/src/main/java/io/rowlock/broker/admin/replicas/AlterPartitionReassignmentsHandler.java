package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * AlterPartitionReassignments, versions 0 and 1 (KIP-455, KIP-860): starts and cancels reassignments. Responds after
 * this node has applied the change, so that a following request sees it.
 */
public final class AlterPartitionReassignmentsHandler
        implements ApiHandler<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> {

    private static final System.Logger LOG = System.getLogger(AlterPartitionReassignmentsHandler.class.getName());
    private static final int REPLICATION_FACTOR_VERSION = 1;

    private final Supplier<MetadataImage> image;
    private final LeadershipStore store;
    private final LongFunction<CompletionStage<Void>> served;

    /** @param served completes when this node has applied the given metadata version to its partitions */
    public AlterPartitionReassignmentsHandler(
            Supplier<MetadataImage> image, LeadershipStore store, LongFunction<CompletionStage<Void>> served) {
        this.image = image;
        this.store = store;
        this.served = served;
    }

    @Override
    public void handle(
            RequestContext context,
            AlterPartitionReassignmentsRequest request,
            Consumer<AlterPartitionReassignmentsResponse> reply) {
        boolean anyFactor = context.apiVersion() < REPLICATION_FACTOR_VERSION || request.allowReplicationFactorChange();
        ReassignmentPlan plan = new ReassignmentPlan(image.get(), request.topics(), anyFactor);
        if (plan.reassignments().isEmpty()) {
            reply.accept(response(anyFactor, plan.results(Map.of())));
            return;
        }
        CompletionStage<List<ReassignableTopicResponse>> done = store.reassign(plan.reassignments())
                .thenCompose(
                        result -> served.apply(result.version()).thenApply(known -> plan.results(result.outcomes())));
        Stages.limit(
                        done.handle((topics, failure) ->
                                failure == null ? response(anyFactor, topics) : failed(anyFactor, plan, failure)),
                        context.scheduler(),
                        RequestTimeout.ofMillis(request.timeoutMs()),
                        () -> response(
                                anyFactor,
                                plan.failed(
                                        ErrorCode.REQUEST_TIMED_OUT,
                                        "The request timed out after " + request.timeoutMs()
                                                + " ms. It may still complete.")))
                .thenAccept(reply);
    }

    private static AlterPartitionReassignmentsResponse failed(
            boolean anyFactor, ReassignmentPlan plan, Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException unavailable) {
            // Kafka's clients retry on NOT_CONTROLLER.
            String message = unavailable.clientMessage();
            return response(anyFactor, plan.failed(ErrorCode.NOT_CONTROLLER, message))
                    .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                    .setErrorMessage(message);
        }
        LOG.log(System.Logger.Level.ERROR, "A reassignment failed", cause);
        return response(
                anyFactor,
                plan.failed(
                        ErrorCode.UNKNOWN_SERVER_ERROR,
                        "The reassignment failed. See the broker's log for the cause."));
    }

    private static AlterPartitionReassignmentsResponse response(
            boolean anyFactor, List<ReassignableTopicResponse> topics) {
        // Kafka's error message is null, except that it is empty for an empty request.
        return new AlterPartitionReassignmentsResponse()
                .setAllowReplicationFactorChange(topics.isEmpty() || anyFactor)
                .setErrorMessage(topics.isEmpty() ? "" : null)
                .setResponses(topics);
    }
}
