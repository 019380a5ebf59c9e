package io.rowlock.broker.erasure;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.EraseDeletedRequest;
import io.rowlock.protocol.message.EraseDeletedRequest.ErasureGoal;
import io.rowlock.protocol.message.EraseDeletedResponse;
import io.rowlock.protocol.message.EraseDeletedResponse.ErasedReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One request to each registered node, for all running rounds, and the responses. */
final class ErasurePoll {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record Replica(String scope, PartitionId id, int node) {}

    final MetadataImage image;

    private final BucketProgress bucket;
    private final Map<Integer, List<ErasureGoal>> goals = new TreeMap<>();
    private final Map<Replica, Integer> positions = new HashMap<>();
    private final Map<Integer, EraseDeletedResponse> responses = new ConcurrentSkipListMap<>();
    private final Map<Integer, String> absences = new ConcurrentSkipListMap<>();

    ErasurePoll(MetadataImage image, BucketProgress bucket) {
        this.image = image;
        this.bucket = bucket;
        image.nodes().forEach(node -> goals.put(node.id(), new ArrayList<>()));
    }

    void add(String scope, PartitionId id, ErasureGoal goal) {
        for (int node : Objects.requireNonNull(image.partition(id)).replicas()) {
            List<ErasureGoal> ofNode = goals.computeIfAbsent(node, any -> new ArrayList<>());
            positions.put(new Replica(scope, id, node), ofNode.size());
            ofNode.add(goal);
        }
    }

    /** Never fails. */
    CompletionStage<?> send(PeerRequests peers, GrowingTimeout timeout, long barrier) {
        return Stages.forEach(goals.entrySet(), each -> {
            int node = each.getKey();
            EraseDeletedRequest request = new EraseDeletedRequest()
                    .setMetadataVersion(image.version())
                    .setBarrier(barrier)
                    .setGoals(each.getValue());
            return timeout.call(
                            TIMEOUT,
                            limit -> peers.send(node, ApiKey.ERASE_DELETED, request, EraseDeletedResponse.class, limit))
                    .handle((response, failure) -> {
                        if (failure != null) {
                            absences.put(node, "node " + node + ": " + OutageLogger.reason(failure));
                        } else if (!response.location().equals(bucket.location())) {
                            absences.put(node, "node " + node + ": it has another rowlock.object-storage.url");
                        } else {
                            responses.put(node, response);
                        }
                        return true;
                    });
        });
    }

    /** Any node may have a directory or a journal entry of any topic, so all must respond. */
    @Nullable
    String absence() {
        return absences.values().stream().findFirst().orElse(null);
    }

    @Nullable
    ErasedReplica replica(String scope, PartitionId id, int node) {
        EraseDeletedResponse response = responses.get(node);
        Integer position = positions.get(new Replica(scope, id, node));
        return response == null || position == null ? null : response.replicas().get(position);
    }

    /** Passes the topic and a description of each directory that its node does not serve. */
    void forEachLeftover(BiConsumer<UUID, String> action) {
        responses.forEach((node, response) -> response.leftovers()
                .forEach(each -> action.accept(
                        each.topicId(), "the removal of the unused directory " + each.name() + " on node " + node)));
    }

    @Nullable
    String barrierWaitsFor() {
        return responses.entrySet().stream()
                .filter(each -> each.getValue().barrierWaitsFor() != null)
                .map(each -> each.getValue().barrierWaitsFor() + " on node " + each.getKey())
                .findFirst()
                .orElse(null);
    }

    boolean hasBucket() {
        return !bucket.location().isEmpty();
    }

    /** Whether the published manifest may list such a topic. */
    boolean listsTopic(Predicate<UUID> test) {
        Manifest manifest = bucket.manifest();
        return manifest == null
                || manifest.partitions().keySet().stream()
                        .map(PartitionId::topicId)
                        .anyMatch(test);
    }
}
