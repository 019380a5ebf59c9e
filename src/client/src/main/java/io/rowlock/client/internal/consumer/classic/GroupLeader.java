package io.rowlock.client.internal.consumer.classic;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.rowlock.client.Assignor;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.TopicLeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Divides the partitions while its member is the leader of the group. Confined. */
final class GroupLeader {

    private final ClientMetadata cluster;
    private final ClientLoop loop;
    /** The partitions of each topic when they were divided last; empty while somebody else leads. */
    private Map<String, Integer> assignedCounts = Map.of();

    GroupLeader(ClientMetadata cluster, ClientLoop loop) {
        this.cluster = cluster;
        this.loop = loop;
    }

    /** Completes with what each member gets, by its id, once it is known which partitions there are. */
    CompletionStage<Map<String, Set<TopicPartition>>> assign(Assignor assignor, List<MemberSubscription> members) {
        Set<String> topics =
                members.stream().flatMap(member -> member.topics().stream()).collect(toUnmodifiableSet());
        return awaitMetadata(topics).thenCompose(all -> {
            Map<String, Integer> counts = partitionCounts(topics);
            assignedCounts = counts;
            return loop.runOnWorker(() -> switch (assignor) {
                case RANGE -> RangeAssignment.assign(members, counts);
                case COOPERATIVE_STICKY -> StickyAssignment.assign(members, counts);
            });
        });
    }

    /** Completes when the cluster has said something of each of them, be it that there is no such topic. */
    private CompletionStage<Void> awaitMetadata(Set<String> topics) {
        CompletableFuture<Void> told = new CompletableFuture<>();
        Runnable check = () -> {
            // All are looked up, so that they are asked for together.
            if (topics.stream().filter(cluster::isResolved).count() == topics.size()) {
                told.complete(null);
            }
        };
        cluster.addListener(check);
        check.run();
        return told.thenRun(() -> cluster.removeListener(check));
    }

    /** 0 for a topic that does not exist. */
    private Map<String, Integer> partitionCounts(Set<String> topics) {
        Map<String, Integer> counts = new HashMap<>();
        topics.forEach(name -> {
            TopicLeaders topic = cluster.topic(name);
            counts.put(name, topic == null ? 0 : topic.partitions().size());
        });
        return counts;
    }

    /** Whether the topics have other partitions than when they were divided here, so that the group has to do it again. */
    boolean isOutdated() {
        return !partitionCounts(assignedCounts.keySet()).equals(assignedCounts);
    }

    /** Somebody else leads. */
    void resign() {
        assignedCounts = Map.of();
    }
}
