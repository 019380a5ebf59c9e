package io.rowlock.broker.topic;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** DeleteTopics, versions 1 to 6. Reports success when this node has deleted its replicas too. */
public final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequest, DeleteTopicsResponse> {

    private static final short TOPIC_ID_VERSION = 6;
    private static final short DELETION_DISABLED_VERSION = 3;

    private final Supplier<MetadataImage> image;
    private final BrokerSettings settings;
    private final TopicDeleter deleter;

    public DeleteTopicsHandler(Supplier<MetadataImage> image, BrokerSettings settings, TopicDeleter deleter) {
        this.image = image;
        this.settings = settings;
        this.deleter = deleter;
    }

    @Override
    public void handle(RequestContext context, DeleteTopicsRequest request, Consumer<DeleteTopicsResponse> reply) {
        List<DeleteTopicState> requested = context.apiVersion() >= TOPIC_ID_VERSION
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
        MetadataImage known = image.get();
        DeletePlan plan = DeletePlan.of(requested, known, deleter::earlierDeletion);
        if (!settings.deleteTopicEnable()) {
            ErrorCode error = context.apiVersion() >= DELETION_DISABLED_VERSION
                    ? ErrorCode.TOPIC_DELETION_DISABLED
                    : ErrorCode.INVALID_REQUEST;
            reply.accept(DeletePlan.rejectAll(requested, new Reject(error, "Topic deletion is disabled.")));
            return;
        }
        plan.applyQuota(known, context::admitMutations);
        List<DeletePlan.Target> targets = plan.targets();
        CompletionStage<List<TopicDeleter.Outcome>> deleted = targets.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : deleter.delete(targets)
                        .handle((outcomes, failure) ->
                                failure == null ? outcomes : all(targets, StoreErrors.toRejection(failure)));
        Stages.limit(
                        deleted,
                        context.scheduler(),
                        RequestTimeout.ofMillis(request.timeoutMs()),
                        () -> all(targets, timedOut(request.timeoutMs())))
                .thenAccept(outcomes -> reply.accept(plan.response(outcomes)));
    }

    private static Reject timedOut(int timeoutMs) {
        return new Reject(
                ErrorCode.REQUEST_TIMED_OUT,
                "Deleting the topic timed out after " + timeoutMs + " ms. It may still be deleted.");
    }

    private static List<TopicDeleter.Outcome> all(List<DeletePlan.Target> targets, Reject rejection) {
        List<TopicDeleter.Outcome> outcomes = new ArrayList<>(targets.size());
        targets.forEach(target -> outcomes.add(new TopicDeleter.Outcome.Rejected(rejection)));
        return outcomes;
    }
}
