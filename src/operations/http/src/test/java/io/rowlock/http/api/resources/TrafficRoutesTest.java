package io.rowlock.http.api.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.api.resources.TrafficRoutes.WriterSummary;
import io.rowlock.protocol.message.NodeStatsResponse.WriterRate;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficRoutesTest {

    @Test
    void writersAreSummedAndHiddenClientsCountAsOthers() {
        WriterRate shop = new WriterRate().setKind("client").setClientId("shop").setRecords(4);
        WriterRate others = new WriterRate().setKind("others").setRecords(3);
        List<NodeStats.Reading> nodes = List.of(reading(shop), reading(shop), reading(others), reading());

        assertThat(TrafficRoutes.sumWriters(nodes, true))
                .containsExactly(new WriterSummary("client", "shop", 8), new WriterSummary("others", null, 3));
        assertThat(TrafficRoutes.sumWriters(nodes, false)).containsExactly(new WriterSummary("others", null, 11));
    }

    private static NodeStats.Reading reading(WriterRate... writers) {
        return new NodeStats.Reading(0, List.of(), List.of(), List.of(writers), List.of(), List.of(), "");
    }
}
