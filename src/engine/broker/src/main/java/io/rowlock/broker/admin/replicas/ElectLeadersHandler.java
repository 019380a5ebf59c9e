package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.rowlock.protocol.message.ElectLeadersResponse;
import io.rowlock.protocol.message.ElectLeadersResponse.PartitionResult;
import io.rowlock.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** ElectLeaders, versions 0 to 2: runs preferred or unclean elections on request. */
public final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequest, ElectLeadersResponse> {

    private static final System.Logger LOG = System.getLogger(ElectLeadersHandler.class.getName());
    private static final int ERROR_VERSION = 1;
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final Supplier<MetadataImage> image;
    private final LeadershipStore store;

    public ElectLeadersHandler(Supplier<MetadataImage> image, LeadershipStore store) {
        this.image = image;
        this.store = store;
    }

    @Override
    public void handle(RequestContext context, ElectLeadersRequest request, Consumer<ElectLeadersResponse> reply) {
        if (context.apiVersion() >= ERROR_VERSION) {
            elect(context, request, reply);
        } else {
            elect(context, request, response -> reply.accept(response.setErrorCode(ErrorCode.NONE.code())));
        }
    }

    private void elect(RequestContext context, ElectLeadersRequest request, Consumer<ElectLeadersResponse> reply) {
        byte code = context.apiVersion() >= ERROR_VERSION ? request.electionType() : PREFERRED;
        List<TopicPartitions> requested = request.topicPartitions();
        if (code != PREFERRED && code != UNCLEAN) {
            reply.accept(failed(ErrorCode.INVALID_REQUEST, "Unknown election type " + code, requested));
            return;
        }
        ElectionType type = code == PREFERRED ? ElectionType.PREFERRED : ElectionType.UNCLEAN;
        ElectionPlan plan = ElectionPlan.of(type, image.get(), requested);
        if (plan.partitionsToElect().isEmpty()) {
            reply.accept(plan.response(Map.of()));
            return;
        }
        Stages.limit(
                        store.elect(type, plan.partitionsToElect())
                                .handle((outcomes, failure) ->
                                        failure == null ? plan.response(outcomes) : failed(failure, requested)),
                        context.scheduler(),
                        RequestTimeout.ofMillis(request.timeoutMs()),
                        () -> failed(
                                ErrorCode.REQUEST_TIMED_OUT,
                                "The request timed out after " + request.timeoutMs() + " ms. It may still complete.",
                                requested))
                .thenAccept(reply);
    }

    private static ElectLeadersResponse failed(Throwable failure, @Nullable List<TopicPartitions> requested) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException unavailable) {
            return failed(ErrorCode.NOT_CONTROLLER, unavailable.clientMessage(), requested);
        }
        LOG.log(System.Logger.Level.ERROR, "An election failed", cause);
        return failed(
                ErrorCode.UNKNOWN_SERVER_ERROR, "The election failed. See the broker's log for the cause.", requested);
    }

    /** Sets the error on the response and on each requested partition, because version 0 has no top-level error. */
    private static ElectLeadersResponse failed(
            ErrorCode error, String message, @Nullable List<TopicPartitions> requested) {
        ErrorMessageBudget messages = new ErrorMessageBudget();
        List<ReplicaElectionResult> results = new ArrayList<>();
        for (TopicPartitions topic : requested == null ? List.<TopicPartitions>of() : requested) {
            results.add(new ReplicaElectionResult()
                    .setTopic(topic.topic())
                    .setPartitionResult(topic.partitions().stream()
                            .map(index -> new PartitionResult()
                                    .setPartitionId(index)
                                    .setErrorCode(error.code())
                                    .setErrorMessage(messages.admit(message)))
                            .toList()));
        }
        return new ElectLeadersResponse().setErrorCode(error.code()).setReplicaElectionResults(results);
    }

    /** Maps an outcome to its error code. */
    static ErrorCode error(ElectionOutcome outcome) {
        return switch (outcome) {
            case ELECTED -> ErrorCode.NONE;
            case NOT_NEEDED -> ErrorCode.ELECTION_NOT_NEEDED;
            case PREFERRED_NOT_AVAILABLE -> ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE;
            case NONE_ELIGIBLE -> ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE;
            case UNKNOWN_PARTITION -> ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        };
    }
}
