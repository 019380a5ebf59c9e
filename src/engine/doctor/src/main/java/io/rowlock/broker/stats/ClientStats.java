package io.rowlock.broker.stats;

import io.rowlock.broker.telemetry.ClientIdentity;
import io.rowlock.broker.telemetry.PushingClients;
import io.rowlock.broker.telemetry.PushingClients.Push;
import io.rowlock.protocol.message.NodeStatsResponse.StatsClient;
import io.rowlock.protocol.message.NodeStatsResponse.StatsSeries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Describes the clients that push metrics to this node, for NodeStats. */
final class ClientStats {

    private ClientStats() {}

    /** @param key of the one client to describe with its series, or {@link NodeStats#ALL_CLIENTS} */
    static List<StatsClient> describe(PushingClients clients, String key) {
        if (key.equals(NodeStats.ALL_CLIENTS)) {
            return clients.all().stream().map(ClientStats::describe).toList();
        }
        return clients.all().stream()
                .filter(push -> push.client().key().toString().equals(key))
                .map(push -> describe(push).setSeries(series(push)))
                .toList();
    }

    private static StatsClient describe(Push push) {
        ClientIdentity client = push.client();
        return new StatsClient()
                .setKey(client.key().toString())
                .setInstanceId(client.instanceId())
                .setPrincipal(client.principal())
                .setClientId(client.clientId())
                .setSoftware(client.software() + " " + client.softwareVersion())
                .setAddress(client.address())
                .setClosed(push.terminated())
                .setPushedAtMs(push.atMillis())
                .setSeriesCount(push.values().size());
    }

    private static List<StatsSeries> series(Push push) {
        List<StatsSeries> all = new ArrayList<>();
        push.values().forEach((series, value) -> {
            List<String> labels = new ArrayList<>();
            series.labels().forEach((name, text) -> Collections.addAll(labels, name, text));
            all.add(new StatsSeries().setName(series.name()).setLabels(labels).setValue(value));
        });
        return all;
    }
}
