package io.rowlock.broker.topic;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** CreatePartitions, versions 0 to 3. Reports success when this node serves its replicas of the new partitions. */
public final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequest, CreatePartitionsResponse> {

    private final PartitionAdder adder;
    private final Function<Collection<String>, CompletionStage<Set<String>>> guard;

    /** @param guard see {@link CompactedTopicGuard#guarded} */
    public CreatePartitionsHandler(
            PartitionAdder adder, Function<Collection<String>, CompletionStage<Set<String>>> guard) {
        this.adder = adder;
        this.guard = guard;
    }

    @Override
    public void handle(
            RequestContext context, CreatePartitionsRequest request, Consumer<CreatePartitionsResponse> reply) {
        Map<String, CreatePartitionsTopic> requestedTopics = new LinkedHashMap<>();
        Set<String> duplicates = new HashSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            if (requestedTopics.putIfAbsent(topic.name(), topic) != null) {
                duplicates.add(topic.name());
            }
        }
        Map<CreatePartitionsTopic, PartitionsDecision> decisions = adder.decide(requestedTopics.values().stream()
                .filter(requested -> !duplicates.contains(requested.name()))
                .toList());
        if (!request.validateOnly()) {
            decisions.replaceAll((requested, decision) -> decision instanceof PartitionsDecision.Add add
                            && !context.admitMutations(
                                    add.partitions().replicas().size())
                    ? Reject.QUOTA_EXCEEDED
                    : decision);
        }
        Map<String, Reject> rejections = new HashMap<>();
        duplicates.forEach(
                name -> rejections.put(name, new Reject(ErrorCode.INVALID_REQUEST, "Duplicate topic name.")));
        decisions.forEach((requested, decision) -> {
            if (decision instanceof Reject rejection) {
                rejections.put(requested.name(), rejection);
            }
        });
        if (rejections.size() == requestedTopics.size()) {
            reply.accept(response(requestedTopics.keySet(), rejections));
            return;
        }
        List<String> planned = requestedTopics.keySet().stream()
                .filter(name -> !rejections.containsKey(name))
                .toList();
        Stages.limit(
                        Stages.call(() -> guard.apply(planned))
                                .thenCompose(guarded -> addExcept(guarded, decisions, request.validateOnly()))
                                .handle((rejected, failure) ->
                                        failure == null ? rejected : all(decisions, StoreErrors.toRejection(failure))),
                        context.scheduler(),
                        RequestTimeout.ofMillis(request.timeoutMs()),
                        () -> all(decisions, timedOut(request.timeoutMs())))
                .thenAccept(rejected -> {
                    rejected.forEach(rejections::putIfAbsent);
                    reply.accept(response(requestedTopics.keySet(), rejections));
                });
    }

    private CompletionStage<Map<String, Reject>> addExcept(
            Set<String> guarded, Map<CreatePartitionsTopic, PartitionsDecision> decisions, boolean validateOnly) {
        Map<String, Reject> rejections = new HashMap<>();
        guarded.forEach(name -> rejections.put(name, movesKeys(name)));
        if (validateOnly) {
            return CompletableFuture.completedFuture(rejections);
        }
        Map<CreatePartitionsTopic, PartitionsDecision> checked = new LinkedHashMap<>(decisions);
        checked.replaceAll(
                (requested, decision) -> guarded.contains(requested.name()) ? movesKeys(requested.name()) : decision);
        return adder.add(checked);
    }

    private static Reject movesKeys(String topic) {
        return new Reject(
                ErrorCode.POLICY_VIOLATION,
                "The topic " + topic
                        + " is compacted, and may have records. More partitions would move its keys, so new"
                        + " values and tombstones would miss the old values. Copy it to a larger topic. To add them anyway,"
                        + " first run: rowlock cluster config --config added.partitions.compacted.topics=" + topic);
    }

    private static Reject timedOut(int timeoutMs) {
        return new Reject(
                ErrorCode.REQUEST_TIMED_OUT,
                "Creating the partitions timed out after " + timeoutMs + " ms. They may still be created.");
    }

    private static Map<String, Reject> all(Map<CreatePartitionsTopic, PartitionsDecision> decisions, Reject rejection) {
        Map<String, Reject> rejections = new HashMap<>();
        decisions.keySet().forEach(requested -> rejections.put(requested.name(), rejection));
        return rejections;
    }

    private static CreatePartitionsResponse response(Set<String> topics, Map<String, Reject> rejections) {
        List<CreatePartitionsTopicResult> results = new ArrayList<>(topics.size());
        for (String topic : topics) {
            CreatePartitionsTopicResult result =
                    new CreatePartitionsTopicResult().setName(topic).setErrorMessage(null);
            Reject rejection = rejections.get(topic);
            results.add(
                    rejection == null
                            ? result
                            : result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.message()));
        }
        return new CreatePartitionsResponse().setResults(results);
    }
}
