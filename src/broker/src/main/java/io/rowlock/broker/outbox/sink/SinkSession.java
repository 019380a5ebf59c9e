package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Serves one sink, in turns: check the topic, read from the stored positions, and write records and positions together. Confined to the runner's thread. */
final class SinkSession {
    private static final System.Logger LOG = System.getLogger(SinkSession.class.getName());

    private static final int PROBLEM_CHARS_MAX = 1_000;

    /** The result of a turn. */
    enum Turn {
        IDLE,
        CAUGHT_UP,
        BEHIND
    }

    private final String source;
    private final SinkStore store;
    private final RelayEnvironment environment;
    private final Executor thread;
    private final LongAdder parkedRecords;
    private final TopicReader reader;

    private Sink sink;

    /** After a failed or rejected write, only the database knows the positions. */
    private boolean awaitsReload;

    private @Nullable String problem;
    private @Nullable String storedProblem;

    SinkSession(
            String source,
            Sink sink,
            SinkStore store,
            RelayEnvironment environment,
            Executor thread,
            LongAdder parkedRecords) {
        this.source = source;
        this.sink = sink;
        this.store = store;
        this.environment = environment;
        this.thread = thread;
        this.parkedRecords = parkedRecords;
        this.reader = new TopicReader(environment, thread);
    }

    void reload(Sink stored) {
        sink = stored;
        storedProblem = stored.problem();
        awaitsReload = false;
    }

    boolean hasProblem() {
        return problem != null;
    }

    /** Completes on the thread. Fails only if the sink's problem cannot be stored. */
    CompletionStage<Turn> turn() {
        if (awaitsReload) {
            return CompletableFuture.completedFuture(Turn.IDLE);
        }
        return Stages.call(this::locate)
                .thenComposeAsync(this::copy, thread)
                .handleAsync(
                        (turn, failure) -> {
                            awaitsReload |= failure != null;
                            setProblem(failure == null ? reader.problem() : OutageLogger.reason(failure));
                            return failure == null ? turn : Turn.IDLE;
                        },
                        thread)
                .thenCompose(turn -> Objects.equals(problem, storedProblem)
                        ? CompletableFuture.completedFuture(turn)
                        : store.report(sink, problem)
                                .thenApplyAsync(
                                        reported -> {
                                            storedProblem = problem;
                                            return turn;
                                        },
                                        thread));
    }

    private void setProblem(@Nullable String text) {
        String found = text == null ? null : text.substring(0, Math.min(text.length(), PROBLEM_CHARS_MAX));
        if (found != null && problem == null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The sink of topic {0} in outbox {1} waits: {2}",
                    sink.topic(),
                    source,
                    found);
        } else if (found == null && problem != null) {
            LOG.log(System.Logger.Level.INFO, "The sink of topic {0} in outbox {1} continues", sink.topic(), source);
        }
        problem = found;
    }

    private CompletionStage<TopicInfo> locate() {
        TopicInfo topic = readableTopic();
        if (sink.topicId() == null || topic.id().equals(sink.topicId())) {
            return CompletableFuture.completedFuture(topic);
        }
        // Another node may already have read the re-created topic, while this node's image still has the deleted one.
        // The sink would then start both of them again.
        return environment.refresh().get().thenApplyAsync(refreshed -> readableTopic(), thread);
    }

    private TopicInfo readableTopic() {
        MetadataImage image = environment.image().get();
        if (!FeatureLevels.finalizedIn(image).isEnabled(Feature.SINKS)) {
            throw new IllegalStateException(
                    "The feature " + Feature.SINKS.featureName() + " is off: upgrade all nodes, then raise it");
        }
        if (!environment
                .authorizer()
                .forConnection(null)
                .access(sink.principal(), ApiKey.FETCH)
                .permits(AclOperation.READ, ResourceType.TOPIC, sink.topic())) {
            throw new IllegalStateException(sink.principal() + " has no READ permission on topic " + sink.topic());
        }
        TopicInfo topic = image.topic(sink.topic());
        if (topic == null) {
            throw new IllegalStateException("Topic " + sink.topic() + " does not exist");
        }
        return topic;
    }

    private CompletionStage<Turn> copy(TopicInfo topic) {
        SinkPlan plan = new SinkPlan(sink, topic);
        return reader.read(topic, plan.start())
                .thenComposeAsync(
                        results -> {
                            results.forEach(plan::add);
                            if (plan.changes.positions().isEmpty()) {
                                return CompletableFuture.completedFuture(Turn.IDLE);
                            }
                            plan.records.forEach(record -> IntakeRecords.add(record, plan.changes));
                            return write(plan);
                        },
                        thread);
    }

    private CompletionStage<Turn> write(SinkPlan plan) {
        long nextToken = environment.random().nextLong();
        return store.write(sink, nextToken, plan.changes)
                .thenApplyAsync(
                        parked -> {
                            if (parked.isEmpty()) {
                                awaitsReload = true;
                                return Turn.IDLE;
                            }
                            parkedRecords.add((long) parked.getAsInt()
                                    + plan.changes.parked().size());
                            reader.moveToEnd(plan.changes.positions().keySet());
                            sink = sink.at(nextToken, plan.changes.topicId(), plan.end());
                            return plan.isBehind() ? Turn.BEHIND : Turn.CAUGHT_UP;
                        },
                        thread);
    }
}
