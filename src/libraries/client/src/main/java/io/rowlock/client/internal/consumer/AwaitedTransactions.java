package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.ClusterQueries;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.DescribeProducersRequest;
import io.rowlock.protocol.message.DescribeProducersResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names the open transactions that keep a consumer of committed records waiting, because its lag would otherwise have no visible cause.
 * Confined to the client's event loop, except for {@link #descriptions}.
 */
final class AwaitedTransactions {

    private static final System.Logger LOG = System.getLogger(AwaitedTransactions.class.getName());
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    private final ClientConfig client;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment;
    private final ConnectionTag tag = new ConnectionTag();

    /** The first offset of each partition's oldest open transaction. */
    private final Map<TopicPartition, Long> firstOffsets = new HashMap<>();

    /** The partitions that have a timer. */
    private final Set<TopicPartition> timed = new HashSet<>();

    private final Map<TopicPartition, String> descriptions = new ConcurrentHashMap<>();
    private boolean isClosed;

    AwaitedTransactions(ClientConfig client, ClientMetadata cluster, ClientLoop loop, ConsumerAssignment assignment) {
        this.client = client;
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
    }

    /** Notes a partition's offsets from a successful fetch. */
    void update(TopicPartition id, PartitionData data) {
        long first = data.lastStableOffset();
        if (first < 0 || first >= data.highWatermark()) {
            if (firstOffsets.remove(id) != null) {
                descriptions.remove(id);
            }
        } else if (!isOpen(id, first)) {
            firstOffsets.put(id, first);
            descriptions.remove(id);
            // One timer for each partition follows its transactions, which a busy producer starts many times per
            // second.
            if (timed.add(id)) {
                checkLater(id, first);
            }
        }
    }

    private void checkLater(TopicPartition id, long first) {
        loop.schedule(REPORT_DELAY, () -> check(id, first));
    }

    private void check(TopicPartition id, long earlier) {
        Long first = firstOffsets.get(id);
        if (first == null || isClosed || assignment.get(id) == null) {
            timed.remove(id);
            firstOffsets.remove(id);
            descriptions.remove(id);
            return;
        }
        if (first == earlier && !descriptions.containsKey(id)) {
            report(id, first);
        }
        checkLater(id, first);
    }

    private boolean isOpen(TopicPartition id, long first) {
        return firstOffsets.getOrDefault(id, -1L) == first;
    }

    private void report(TopicPartition id, long first) {
        ClientLoop.whenDone(name(id, first), (name, failure) -> {
            if (isOpen(id, first) && !isClosed) {
                String description = id + " waits at offset " + first + " for "
                        + (failure == null ? name : "an open transaction, whose name is unavailable (" + failure + ")");
                descriptions.put(id, description);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The consumer of " + description + ". It continues when that commits, aborts or times out");
            }
        });
    }

    private CompletionStage<String> name(TopicPartition id, long first) {
        BrokerConnection leader = cluster.node(cluster.leader(id).nodeId(), tag);
        if (leader == null) {
            return CompletableFuture.completedFuture("an open transaction");
        }
        DescribeProducersRequest request = new DescribeProducersRequest()
                .setTopics(List.of(new DescribeProducersRequest.TopicRequest()
                        .setName(id.topic())
                        .setPartitionIndexes(List.of(id.partition()))));
        return send(leader, request, DescribeProducersResponse.class)
                .thenCompose(response -> response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .flatMap(partition -> partition.activeProducers().stream())
                        .filter(producer -> producer.currentTxnStartOffset() == first)
                        .findAny()
                        .map(producer -> nameOfProducer(producer.producerId()))
                        .orElseGet(() -> CompletableFuture.completedFuture("an open transaction")));
    }

    /** Any broker can be the coordinator. It lists only the transactions that the user may describe. */
    private CompletionStage<String> nameOfProducer(long producerId) {
        ListTransactionsRequest request = new ListTransactionsRequest().setProducerIdFilters(List.of(producerId));
        return new ClusterQueries(client, cluster).brokers().thenCompose(brokers -> {
            CompletionStage<Optional<String>> found = CompletableFuture.completedFuture(Optional.empty());
            for (var broker : brokers) {
                found = found.thenCombine(
                        send(cluster.connection(broker, tag), request, ListTransactionsResponse.class),
                        (before, response) -> before.or(() -> response.transactionStates().stream()
                                .findAny()
                                .map(state -> "the open transaction " + state.transactionalId())));
            }
            return found.thenApply(name -> name.orElse("an open transaction") + " of producer " + producerId);
        });
    }

    private <R extends ApiMessage> CompletionStage<R> send(BrokerConnection broker, ApiMessage request, Class<R> type) {
        return broker.send(ClientApi.versionsOf(request), request, type, client.requestTimeout());
    }

    /** Thread-safe. */
    List<String> descriptions() {
        return descriptions.values().stream().sorted().toList();
    }

    void close() {
        isClosed = true;
        cluster.close(tag);
    }
}
