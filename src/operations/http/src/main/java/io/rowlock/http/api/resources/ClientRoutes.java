package io.rowlock.http.api.resources;

import io.rowlock.admin.json.Schema;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.message.NodeStatsResponse.StatsClient;
import io.rowlock.protocol.message.NodeStatsResponse.StatsSeries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /clients}: the clients that push metrics. */
public final class ClientRoutes {

    private static final String RIGHTS = "It needs Describe on the cluster.";

    @Schema(name = "Client")
    record PushingClient(
            @Schema("Identifies the client in this API. It is derived from the instance id and the principal.")
            String id,

            String instanceId,
            String clientId,
            String principal,

            @Schema("The name and the version of the client's library.")
            String software,

            String address,

            @Schema("The node that has received the latest push.")
            int node,

            long pushedAtMs,

            @Schema("A client stays listed for 1 minute after it has closed.")
            boolean closed,

            int seriesCount) {}

    record ClientMetric(
            @Schema("The name in Prometheus' format.") String name,
            List<MetricLabel> labels,

            @Schema("Null if it is not a finite number, such as the average of no samples.") @Nullable
            Double value) {}

    record MetricLabel(String name, String value) {}

    private record OnNode(int node, StatsClient client) {}

    private final Supplier<NodeStats> stats;

    private ClientRoutes(Supplier<NodeStats> stats) {
        this.stats = stats;
    }

    public static void register(Routes routes, Supplier<NodeStats> stats) {
        ClientRoutes handlers = new ClientRoutes(stats);
        OperationGroup group = routes.group("Clients");
        group.get("/clients", "listClients", "List the clients that push metrics")
                .description(RIGHTS)
                .parameters(Parameters.FILTERED)
                .returnsPartialPage(PushingClient.class, "by client id", handlers::list);
        group.get("/clients/{client}", "getClient", "Describe a client that pushes metrics")
                .description(RIGHTS)
                .returns(PushingClient.class, "The client.", call -> describe(handlers.find(call)));
        group.get("/clients/{client}/metrics", "listClientMetrics", "List the latest metrics of a client")
                .description(RIGHTS)
                .parameters(Parameters.FILTERED)
                .returnsPage(ClientMetric.class, "by name", handlers::metrics);
    }

    private NodeReadings read(Call call, String key) {
        call.requireDescribeCluster();
        return NodeReadings.gather(call, node -> stats.get().readClients(node, key));
    }

    /** A client that has moved is on two nodes for a while, and its latest push counts. */
    private static Collection<OnNode> latest(NodeReadings readings) {
        Map<String, OnNode> byKey = new HashMap<>();
        BinaryOperator<OnNode> later = BinaryOperator.maxBy(
                Comparator.comparingLong(each -> each.client().pushedAtMs()));
        readings.byNode()
                .forEach((node, reading) -> reading.clients()
                        .forEach(client -> byKey.merge(client.key(), new OnNode(node, client), later)));
        return byKey.values();
    }

    private PartialPage<PushingClient> list(Call call) {
        NodeReadings readings = read(call, NodeStats.ALL_CLIENTS);
        Predicate<String> filter = call.parameters().filter();
        List<PushingClient> clients = latest(readings).stream()
                .map(ClientRoutes::describe)
                .filter(client -> Stream.of(client.clientId(), client.principal(), client.instanceId())
                        .anyMatch(filter))
                .sorted(Comparator.comparing(PushingClient::clientId).thenComparing(PushingClient::id))
                .toList();
        return call.parameters().page(clients).withUnreachable(readings.unreachable());
    }

    private OnNode find(Call call) {
        String id = call.name("client");
        NodeReadings readings = read(call, id);
        return latest(readings).stream()
                .findFirst()
                .orElseThrow(() -> readings.unreachable().isEmpty()
                        ? new HttpProblem(404, "No client with the id " + id + " has pushed metrics recently.")
                        : new HttpProblem(
                                503,
                                "The client " + id + " may be on a node that does not respond: "
                                        + readings.unreachable() + "."));
    }

    private Page<ClientMetric> metrics(Call call) {
        Predicate<String> filter = call.parameters().filter();
        return call.parameters()
                .page(find(call).client().series().stream()
                        .filter(series -> filter.test(series.name()))
                        .sorted(Comparator.comparing(StatsSeries::name)
                                .thenComparing(series -> series.labels().toString()))
                        .toList())
                .map(ClientRoutes::describe);
    }

    private static PushingClient describe(OnNode found) {
        StatsClient client = found.client();
        return new PushingClient(
                client.key(),
                client.instanceId(),
                client.clientId(),
                client.principal(),
                client.software(),
                client.address(),
                found.node(),
                client.pushedAtMs(),
                client.closed(),
                client.seriesCount());
    }

    private static ClientMetric describe(StatsSeries series) {
        List<MetricLabel> labels = new ArrayList<>();
        for (int i = 0; i + 1 < series.labels().size(); i += 2) {
            labels.add(new MetricLabel(series.labels().get(i), series.labels().get(i + 1)));
        }
        return new ClientMetric(series.name(), labels, Double.isFinite(series.value()) ? series.value() : null);
    }
}
