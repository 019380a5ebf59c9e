package io.rowlock.http.api.resources;

import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import io.rowlock.broker.partition.metrics.TopicWriter;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.stats.TrafficHistory;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.message.NodeStatsResponse.TrafficRate;
import io.rowlock.protocol.message.NodeStatsResponse.WriterRate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The recent traffic of the cluster and of a topic, and who writes to a topic. */
public final class TrafficRoutes {

    @Schema("The sum over the nodes that responded. A node keeps 15 minutes, in memory.")
    record Traffic(
            int intervalMs,
            @Schema("The newest interval comes first.") List<Rates> intervals) {}

    @Schema(name = "TrafficRates", value = "Averages per second.")
    record Rates(double receivedRecords, double receivedBytes, double sentBytes) {

        Rates plus(TrafficRate other) {
            return new Rates(
                    receivedRecords + other.receivedRecords(),
                    receivedBytes + other.receivedBytes(),
                    sentBytes + other.sentBytes());
        }
    }

    @Schema(name = "TopicWriter")
    record WriterSummary(
            @Schema(oneOf = {"client", "outbox", "link", "dead-letters", "others"})
            String kind,

            @Schema("Null unless the writer is a client.") @Nullable
            String clientId,

            @Schema("The average of the last minute.") double recordsPerSecond) {}

    private TrafficRoutes() {}

    public static void register(Routes routes, Supplier<NodeStats> stats) {
        OperationGroup api = routes.group("Traffic");
        api.get("/cluster/traffic", "getClusterTraffic", "Read the cluster's recent traffic")
                .description("Needs Describe on the cluster.")
                .returns(Traffic.class, "The rates.", call -> {
                    call.requireDescribeCluster();
                    return traffic(call, stats.get(), TrafficHistory.ALL_TOPICS);
                });
        api.get("/topics/{topic}/traffic", "getTopicTraffic", "Read a topic's recent traffic")
                .description(
                        "A node counts only the first 200 topics that it serves separately. It reports 0 for the others.")
                .returns(Traffic.class, "The rates.", call -> {
                    // This fails unless the topic exists, and the user may describe it.
                    Topics.of(call.session(), call.name("topic"));
                    return traffic(call, stats.get(), call.name("topic"));
                });
        api.get("/topics/{topic}/writers", "listTopicWriters", "List who has recently written to a topic")
                .description("""
                        A node counts 20 client ids of a topic separately, and forgets a writer after 5 idle minutes.
                        Further clients count as `others`, and so do all clients unless the user has Describe on the cluster.
                        """)
                .parameters(Parameters.PAGED)
                .returnsPartialPage(WriterSummary.class, "highest rate first", call -> writers(call, stats.get()));
    }

    private static PartialPage<WriterSummary> writers(Call call, NodeStats stats) {
        String topic = call.name("topic");
        // This fails unless the topic exists, and the user may describe it.
        Topics.of(call.session(), topic);
        NodeReadings readings = NodeReadings.gather(call, node -> stats.readTraffic(node, topic));
        return call.parameters()
                .page(sumWriters(readings.byNode().values(), call.mayDescribeCluster()))
                .withUnreachable(readings.unreachable());
    }

    static List<WriterSummary> sumWriters(Collection<NodeStats.Reading> readings, boolean showsClients) {
        Map<TopicWriter, Double> rates = new LinkedHashMap<>();
        for (NodeStats.Reading reading : readings) {
            for (WriterRate rate : reading.writers()) {
                TopicWriter writer = new TopicWriter(rate.kind(), rate.clientId());
                rates.merge(
                        writer.isClient() && !showsClients ? TopicWriter.OTHERS : writer, rate.records(), Double::sum);
            }
        }
        return rates.entrySet().stream()
                .map(each -> new WriterSummary(
                        each.getKey().kind(),
                        each.getKey().isClient() ? each.getKey().clientId() : null,
                        each.getValue()))
                .sorted(Comparator.comparingDouble(WriterSummary::recordsPerSecond)
                        .reversed())
                .toList();
    }

    private static Traffic traffic(Call call, NodeStats stats, String topic) {
        List<Rates> sums = new ArrayList<>();
        for (NodeStats.Reading reading : NodeReadings.gather(call, node -> stats.readTraffic(node, topic))
                .byNode()
                .values()) {
            for (int i = 0; i < reading.traffic().size(); i++) {
                if (i == sums.size()) {
                    sums.add(new Rates(0, 0, 0));
                }
                sums.set(i, sums.get(i).plus(reading.traffic().get(i)));
            }
        }
        return new Traffic((int) TrafficHistory.INTERVAL.toMillis(), sums);
    }
}
