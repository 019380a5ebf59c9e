package io.rowlock.broker.outbox.sink;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.outbox.RelayEnvironment;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.SinkReadRequest;
import io.rowlock.protocol.message.SinkReadRequest.SinkPartition;
import io.rowlock.protocol.message.SinkReadResponse;
import io.rowlock.protocol.message.SinkReadResponse.SinkResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Reads the partitions of one sink from their leaders. Confined to the runner's thread. */
final class TopicReader {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final int ALL_REQUESTS_BYTES_MAX = 4 << 20;

    /** An election makes a partition unreadable for a shorter time. */
    private static final Duration PROBLEM_DELAY = Duration.ofSeconds(15);

    private record Read(SinkReadRequest request, long sentNanos, CompletableFuture<SinkReadResponse> response) {}

    private final RelayEnvironment environment;
    private final Executor thread;
    private final GrowingTimeout timeout;

    /** The partition that has advanced last comes last, so that a busy one starves no other. */
    private final Set<Integer> order = new LinkedHashSet<>();

    /** By leader. A later turn collects a late response, so that one slow leader does not delay all sinks. */
    private final Map<Integer, Read> reads = new TreeMap<>();

    private @Nullable String error;
    private long errorSinceNanos;

    TopicReader(RelayEnvironment environment, Executor thread) {
        this.environment = environment;
        this.thread = thread;
        this.timeout = new GrowingTimeout(environment.clock());
    }

    /**
     * Returns the results of the readable partitions, by index and in the order in which they have their turn.
     *
     * @param wantsWakeUp whether the leaders report their next records to this node
     */
    CompletionStage<Map<Integer, SinkResult>> read(
            TopicInfo topic, Map<Integer, Sink.Position> positions, boolean wantsWakeUp) {
        order.removeIf(index -> index >= topic.partitions().size());
        topic.partitions().forEach(partition -> order.add(partition.index()));
        Map<Integer, List<SinkPartition>> byLeader = new TreeMap<>();
        for (int index : order) {
            PartitionInfo partition = topic.partitions().get(index);
            Sink.Position position = positions.get(index);
            byLeader.computeIfAbsent(partition.leader(), any -> new ArrayList<>())
                    .add(new SinkPartition()
                            .setIndex(index)
                            .setCurrentLeaderEpoch(partition.leaderEpoch())
                            .setOffset(position == null ? -1 : position.nextOffset())
                            .setLastEpoch(position == null ? -1 : position.leaderEpoch()));
        }
        int maxBytes = Math.min(REQUEST_BYTES_MAX, ALL_REQUESTS_BYTES_MAX / byLeader.size());
        Map<Integer, SinkResult> results = new HashMap<>();
        Map<Integer, String> errors = new TreeMap<>();
        reads.keySet().retainAll(byLeader.keySet());
        reads.values().removeIf(read -> !read.request().topicId().equals(topic.id()));
        List<CompletableFuture<?>> started = new ArrayList<>();
        byLeader.forEach((leader, led) -> {
            if (!reads.containsKey(leader)) {
                SinkReadRequest request = new SinkReadRequest()
                        .setTopicId(topic.id())
                        .setMaxBytes(maxBytes)
                        .setWakeUpNodeId(wantsWakeUp ? environment.nodeId() : -1)
                        .setPartitions(led);
                Read read = new Read(
                        request,
                        environment.clock().monotonicNanos(),
                        send(leader, request).toCompletableFuture());
                reads.put(leader, read);
                started.add(read.response());
            }
        });
        return Stages.atMost(
                        CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new)),
                        REQUEST_TIMEOUT,
                        environment.scheduler())
                .thenApplyAsync(
                        done -> {
                            byLeader.forEach((leader, led) -> collect(leader, led, results, errors));
                            noteErrors(topic, errors);
                            Map<Integer, SinkResult> ordered = new LinkedHashMap<>();
                            order.forEach(index -> ordered.computeIfAbsent(index, results::get));
                            return ordered;
                        },
                        thread);
    }

    private CompletionStage<SinkReadResponse> send(int leader, SinkReadRequest request) {
        return leader == PartitionInfo.NO_LEADER
                ? CompletableFuture.failedFuture(new IllegalStateException("it has no leader"))
                : timeout.call(
                        REQUEST_TIMEOUT,
                        limit -> environment
                                .peers()
                                .send(leader, ApiKey.SINK_READ, request, SinkReadResponse.class, limit));
    }

    /** @param current a late result counts only if its partition still has the same position */
    private void collect(
            int leader, List<SinkPartition> current, Map<Integer, SinkResult> results, Map<Integer, String> errors) {
        Read read = Objects.requireNonNull(reads.get(leader));
        if (!read.response().isDone()) {
            errors.put(current.get(0).index(), "its leader has not responded yet");
            return;
        }
        reads.remove(leader);
        SinkReadResponse response;
        try {
            response = read.response().join();
        } catch (CompletionException e) {
            errors.put(current.get(0).index(), OutageLogger.reason(e));
            return;
        }
        List<SinkPartition> wanted = read.request().partitions();
        Set<SinkPartition> unchanged = new HashSet<>(current);
        for (int i = 0; i < wanted.size(); i++) {
            if (!unchanged.contains(wanted.get(i))) {
                continue;
            }
            SinkResult result = response.results().get(i);
            if (result.errorCode() == ErrorCode.NONE.code()) {
                results.put(wanted.get(i).index(), result);
            } else {
                errors.put(
                        wanted.get(i).index(),
                        ErrorCode.forCode(result.errorCode()).name());
            }
        }
    }

    private void noteErrors(TopicInfo topic, Map<Integer, String> errors) {
        if (error == null) {
            errorSinceNanos = environment.clock().monotonicNanos();
        }
        error = errors.entrySet().stream()
                .map(first ->
                        "Partition " + topic.name() + "-" + first.getKey() + " cannot be read: " + first.getValue())
                .findFirst()
                .orElse(null);
    }

    /** When the oldest request was sent whose result the next {@link #read} can return. */
    long oldestRequestNanos() {
        return reads.values().stream()
                .mapToLong(Read::sentNanos)
                .reduce(environment.clock().monotonicNanos(), (a, b) -> a - b < 0 ? a : b);
    }

    void moveToEnd(Collection<Integer> partitions) {
        partitions.forEach(order::remove);
        order.addAll(partitions);
    }

    /** Returns null unless reads have failed for a while. */
    @Nullable
    String problem() {
        return environment.clock().monotonicNanos() - errorSinceNanos >= PROBLEM_DELAY.toNanos() ? error : null;
    }
}
