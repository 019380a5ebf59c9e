package io.rowlock.http.api.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.api.resources.TrafficRoutes.WriterSummary;
import io.rowlock.protocol.message.NodeStatsResponse.TrafficRate;
import io.rowlock.protocol.message.NodeStatsResponse.WriterRate;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficRoutesTest {

    @Test
    void writersAreSummedAndANodeThatReportsNoneCountsAsOthers() {
        WriterRate shop = new WriterRate().setKind("client").setClientId("shop").setRecords(4);
        List<NodeStats.Reading> nodes = List.of(reading(4, shop), reading(4, shop), reading(3), reading(0));

        assertThat(TrafficRoutes.sumWriters(nodes, true))
                .containsExactly(new WriterSummary("client", "shop", 8), new WriterSummary("others", null, 3));
        assertThat(TrafficRoutes.sumWriters(nodes, false)).containsExactly(new WriterSummary("others", null, 11));
    }

    private static NodeStats.Reading reading(double total, WriterRate... writers) {
        List<TrafficRate> traffic = List.of(new TrafficRate().setReceivedRecords(total));
        return new NodeStats.Reading(0, List.of(), traffic, List.of(writers), List.of(), null, "");
    }
}
