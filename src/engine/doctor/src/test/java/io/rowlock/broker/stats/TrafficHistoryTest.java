package io.rowlock.broker.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.partition.metrics.TrafficByTopic;
import io.rowlock.protocol.message.NodeStatsResponse.TrafficRate;
import io.rowlock.testkit.SimClock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TrafficHistoryTest {

    private static final UUID ORDERS = new UUID(0, 1);
    private static final UUID PAYMENTS = new UUID(0, 2);

    private final SimClock clock = new SimClock();
    private final TrafficByTopic traffic = new TrafficByTopic();
    private final TrafficHistory history = new TrafficHistory(clock, traffic);

    private void sampleAfter(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        history.sample();
    }

    @Test
    void hasTheRatesOfEachTopicAndTheirSum() {
        traffic.of(ORDERS, "orders").recordIn(50, 500);
        traffic.of(PAYMENTS, "payments").recordIn(5, 20);
        sampleAfter(5);
        traffic.of(ORDERS, "orders").recordOut(100);
        sampleAfter(10);

        assertThat(history.rates("orders")).containsExactly(rate(0, 0, 10), rate(10, 100, 0));
        assertThat(history.rates(TrafficHistory.ALL_TOPICS)).containsExactly(rate(0, 0, 10), rate(11, 104, 0));
    }

    @Test
    void aTopicThatIsCreatedAgainHasNoNegativeRate() {
        traffic.of(ORDERS, "orders").recordIn(50, 500);
        sampleAfter(5);
        traffic.remove(ORDERS);
        traffic.of(PAYMENTS, "orders").recordIn(5, 50);
        sampleAfter(5);

        assertThat(history.rates("orders").get(0)).isEqualTo(rate(1, 10, 0));
    }

    @Test
    void forgetsTheOldestInterval() {
        traffic.of(ORDERS, "orders").recordIn(5, 5);
        for (int i = 0; i <= TrafficHistory.INTERVALS_MAX; i++) {
            sampleAfter(5);
        }

        assertThat(history.rates("orders"))
                .hasSize(TrafficHistory.INTERVALS_MAX)
                .containsOnly(rate(0, 0, 0));
    }

    private static TrafficRate rate(double records, double bytesIn, double bytesOut) {
        return new TrafficRate()
                .setReceivedRecords(records)
                .setReceivedBytes(bytesIn)
                .setSentBytes(bytesOut);
    }
}
