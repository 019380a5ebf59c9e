package io.rowlock.broker.topic;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.topic.TopicCreator.Outcome;
import io.rowlock.broker.topic.TopicDecision.Create;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** CreateTopics, versions 2 to 7. Reports success when this node serves its replicas of the topic. */
public final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequest, CreateTopicsResponse> {

    /** The limit of Kafka's controller. It also bounds the transaction of one topic, which is never split. */
    public static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final TopicCreator creator;
    private final Clock clock;
    private final RandomSource random;

    public CreateTopicsHandler(
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            TopicCreator creator,
            Clock clock,
            RandomSource random) {
        this.image = image;
        this.settings = settings;
        this.creator = creator;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public void handle(RequestContext context, CreateTopicsRequest request, Consumer<CreateTopicsResponse> reply) {
        Duration limit = RequestTimeout.ofMillis(request.timeoutMs());
        MetadataImage known = image.get();
        Map<String, TopicDecision> decisions = decide(request, known);
        if (decisions.values().stream().noneMatch(CreateTopicsHandler::lacksNodes)) {
            execute(context, request, decisions, limit, reply);
            return;
        }
        long startNanos = clock.monotonicNanos();
        // Nodes may have just joined, and clients do not retry this error. So check again with the latest metadata.
        Stages.limit(
                        creator.newest(known)
                                .handle((newest, failure) -> failure == null
                                        ? decide(request, newest)
                                        : undecided(decisions, StoreErrors.toRejection(failure))),
                        context.scheduler(),
                        limit,
                        () -> undecided(decisions, timedOut(request.timeoutMs())))
                .thenAccept(decided -> {
                    Duration left = limit.minusNanos(clock.monotonicNanos() - startNanos);
                    execute(context, request, decided, left, reply);
                });
    }

    private static boolean lacksNodes(TopicDecision decision) {
        return decision instanceof Reject rejection
                && (rejection.error() == ErrorCode.INVALID_REPLICATION_FACTOR
                        || rejection.error() == ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    }

    /** Gives the error to each topic that might still be created, so that the client retries the whole request. */
    private static Map<String, TopicDecision> undecided(Map<String, TopicDecision> decisions, Reject rejection) {
        Map<String, TopicDecision> undecided = new LinkedHashMap<>(decisions);
        undecided.replaceAll(
                (name, decision) -> decision instanceof Create || lacksNodes(decision) ? rejection : decision);
        return undecided;
    }

    private void execute(
            RequestContext context,
            CreateTopicsRequest request,
            Map<String, TopicDecision> decisions,
            Duration limit,
            Consumer<CreateTopicsResponse> reply) {
        if (!request.validateOnly()) {
            decisions.replaceAll((name, decision) ->
                    decision instanceof Create create && !context.admitMutations(create.partitions())
                            ? Reject.QUOTA_EXCEEDED
                            : decision);
        }
        CreateTopicsResponseBuilder builder = new CreateTopicsResponseBuilder(settings.get(), decisions);
        List<NewTopic> wanted = builder.topicsToCreate();
        if (request.validateOnly() || wanted.isEmpty()) {
            reply.accept(builder.validated());
            return;
        }
        Stages.limit(
                        creator.create(wanted)
                                .handle((outcomes, failure) -> failure == null
                                        ? outcomes
                                        : allRejected(wanted, StoreErrors.toRejection(failure))),
                        context.scheduler(),
                        limit,
                        () -> allRejected(wanted, timedOut(request.timeoutMs())))
                .thenAccept(outcomes -> reply.accept(builder.created(outcomes)));
    }

    /** The decision for each topic, in request order. */
    private Map<String, TopicDecision> decide(CreateTopicsRequest request, MetadataImage cluster) {
        Set<String> duplicates = duplicates(request.topics());
        Reject tooMany = partitions(request) > PARTITIONS_PER_REQUEST_MAX
                ? new Reject(ErrorCode.POLICY_VIOLATION, "Excessively large number of partitions per request.")
                : null;
        TopicPlanner planner =
                new TopicPlanner(cluster, settings.get(), random, creator::isRepeat, creator.ignoresCase());
        Map<String, TopicDecision> decisions = new LinkedHashMap<>();
        Map<String, String> accepted = new HashMap<>();
        for (CreatableTopic topic : request.topics()) {
            String name = topic.name();
            if (duplicates.contains(name)) {
                decisions.put(name, new Reject(ErrorCode.INVALID_REQUEST, "Duplicate topic name."));
            } else if (name.equals(TopicNames.CLUSTER_METADATA)) {
                decisions.put(
                        name,
                        new Reject(
                                ErrorCode.INVALID_REQUEST, "Creation of internal topic " + name + " is prohibited."));
            } else {
                TopicDecision decision = tooMany != null ? tooMany : planner.plan(topic);
                decisions.put(name, decision instanceof Create ? withoutCollision(name, accepted, decision) : decision);
            }
        }
        return decisions;
    }

    /** Of two names in one request that collide, the first is created. */
    private static TopicDecision withoutCollision(String name, Map<String, String> accepted, TopicDecision decision) {
        String earlier = accepted.putIfAbsent(TopicInfo.collisionKey(name), name);
        return earlier == null ? decision : TopicPlanner.nameTaken(name, earlier);
    }

    private static Set<String> duplicates(List<CreatableTopic> topics) {
        Set<String> seen = new HashSet<>();
        Set<String> duplicates = new HashSet<>();
        for (CreatableTopic topic : topics) {
            if (!seen.add(topic.name())) {
                duplicates.add(topic.name());
            }
        }
        return duplicates;
    }

    private long partitions(CreateTopicsRequest request) {
        long partitions = 0;
        for (CreatableTopic topic : request.topics()) {
            if (!topic.assignments().isEmpty()) {
                partitions += topic.assignments().size();
            } else if (topic.numPartitions() == TopicPlanner.USE_DEFAULT) {
                partitions += settings.get().numPartitions();
            } else {
                partitions += Math.max(0, topic.numPartitions());
            }
        }
        return partitions;
    }

    private static Reject timedOut(int timeoutMs) {
        return new Reject(
                ErrorCode.REQUEST_TIMED_OUT,
                "Creating the topic timed out after " + timeoutMs + " ms. It may still be created.");
    }

    private static List<Outcome> allRejected(List<NewTopic> topics, Reject rejection) {
        List<Outcome> outcomes = new ArrayList<>(topics.size());
        topics.forEach(topic -> outcomes.add(new Outcome.Rejected(rejection)));
        return outcomes;
    }
}
