package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.RawRequests;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests failover during bulk changes. Node 3 is killed while node 1 creates or deletes 3,000 topics, and small requests
 * arrive on the other nodes. Every request must succeed. The test prints the times; {@code PostgresSchedulingTest} and
 * {@code LogBacklogTest} assert the order.
 *
 * <p>{@code -Drowlock.systemtest.kill-delay-ms} sets the time from the request to the kill.
 */
@LongTier
class BulkChangeTest {
    private static final int TOPICS = 3_000;
    private static final int TIMEOUT_MILLIS = (int) Clients.PATIENCE.toMillis();
    private static final Duration KILL_DELAY = Duration.ofMillis(Long.getLong("rowlock.systemtest.kill-delay-ms", 500));

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("bulk");

    @Test
    void failoverAndSmallRequestsProceedDuringBulkChanges() {
        String watched = Clients.topic(cluster, "watched", List.of(List.of(3, 1, 2), List.of(3, 2, 1)), Map.of());
        List<String> names =
                IntStream.range(0, TOPICS).mapToObj(i -> "bulk-" + i).toList();

        killDuring("no request", watched, () -> {});
        restart(watched);
        killDuring("CreateTopics", watched, () -> create(1, names, List.of(1, 2, 3)));
        assertThat(bulkTopics()).isEqualTo(TOPICS);
        restart(watched);
        killDuring("DeleteTopics", watched, () -> delete(names));
        assertThat(bulkTopics()).isZero();
    }

    private static void killDuring(String name, String watched, Runnable request) {
        long start = System.nanoTime();
        CompletableFuture<Long> bulk = CompletableFuture.supplyAsync(
                () -> {
                    request.run();
                    return millisSince(start);
                },
                task -> new Thread(task, "bulk-request").start());
        // Part of the scenario: the test passes with any delay.
        LockSupport.parkNanos(KILL_DELAY.toNanos());
        long killed = System.nanoTime();
        cluster.node(3).kill();
        awaitLeaders(watched);
        long failover = millisSince(killed);
        System.out.printf(
                "%s: new leaders after %d ms; one more topic took %d ms on the same node and %d ms on another;"
                        + " the request took %d ms; load average %.1f%n",
                name,
                failover,
                timeOneTopic(1),
                timeOneTopic(2),
                Wait.result(bulk),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static void awaitLeaders(String topic) {
        MetadataRequest request = new MetadataRequest.Builder(List.of(topic), false).build();
        for (int node : List.of(1, 2)) {
            try (RawRequests requests = new RawRequests(cluster.node(node))) {
                Wait.await("node " + node + " reports new leaders")
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> requests
                                .ask(ApiKeys.METADATA, request, MetadataResponse.class)
                                .data()
                                .topics()
                                .find(topic)
                                .partitions()
                                .stream()
                                .allMatch(partition -> partition.leaderId() == 1 || partition.leaderId() == 2));
            }
        }
    }

    private static void restart(String watched) {
        cluster.node(3).start();
        cluster.awaitInSync(watched);
        cluster.electPreferredLeaders(watched);
        // Nodes 1 and 2 report a refused connection only if they have reached this process before.
        Clients.fill(cluster, Clients.partitions(watched, 2), 1);
    }

    private static long timeOneTopic(int node) {
        long start = System.nanoTime();
        create(node, List.of(Clients.uniqueName("small")), List.of(1, 2));
        return millisSince(start);
    }

    private static void create(int node, List<String> names, List<Integer> replicas) {
        CreateTopicsRequestData data = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MILLIS);
        for (String name : names) {
            CreatableTopic topic =
                    new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
            int first = data.topics().size();
            topic.assignments()
                    .add(new CreatableReplicaAssignment()
                            .setBrokerIds(IntStream.range(first, first + replicas.size())
                                    .mapToObj(i -> replicas.get(i % replicas.size()))
                                    .toList()));
            data.topics().add(topic);
        }
        try (RawRequests requests = new RawRequests(cluster.node(node))) {
            CreateTopicsRequest request = new CreateTopicsRequest.Builder(data).build();
            assertThat(requests.ask(ApiKeys.CREATE_TOPICS, request, CreateTopicsResponse.class)
                            .errorCounts())
                    .isEqualTo(Map.of(Errors.NONE, names.size()));
        }
    }

    private static void delete(List<String> names) {
        DeleteTopicsRequest request = new DeleteTopicsRequest.Builder(
                        new DeleteTopicsRequestData().setTopicNames(names).setTimeoutMs(TIMEOUT_MILLIS))
                .build();
        try (RawRequests requests = new RawRequests(cluster.node(1))) {
            assertThat(requests.ask(ApiKeys.DELETE_TOPICS, request, DeleteTopicsResponse.class)
                            .errorCounts())
                    .isEqualTo(Map.of(Errors.NONE, names.size()));
        }
    }

    private static int bulkTopics() {
        return cluster.query("SELECT count(*) FROM rowlock.topic WHERE name LIKE 'bulk-%'")
                .get(0);
    }

    private static long millisSince(long start) {
        return (System.nanoTime() - start) / 1_000_000;
    }
}
