package io.rowlock.embedded.junit;

import static io.rowlock.embedded.StockClients.consume;
import static io.rowlock.embedded.StockClients.produce;
import static io.rowlock.embedded.StockClients.topics;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Uses the annotation as an application's test would. */
@WithRowlock(
        topics = {"orders", "payments:3"},
        settings = "num.partitions=2")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WithRowlockTest {

    private static int port;

    private final EmbeddedBroker injected;

    WithRowlockTest(EmbeddedBroker broker) {
        this.injected = broker;
    }

    @BeforeAll
    static void prepare(EmbeddedBroker broker) {
        port = broker.port();
        broker.createTopic("prepared", 1);
    }

    @Test
    @Order(1)
    void theFirstTestFindsWhatTheClassPrepared(EmbeddedBroker broker) {
        assertThat(broker).isSameAs(injected);
        assertThat(topics(broker)).containsExactlyInAnyOrder("orders", "payments", "prepared");
        produce(broker, "orders", "of the first test");
    }

    @Test
    @Order(2)
    void theNextOneFindsNothingOfTheFirst(EmbeddedBroker broker) {
        assertThat(broker.port()).isEqualTo(port);
        assertThat(topics(broker)).containsExactlyInAnyOrder("orders", "payments");
        produce(broker, "orders", "of the second test");
        assertThat(consume(broker, "readers", "orders", 1)).containsExactly("of the second test");
    }

    @Nested
    class Inside {

        @BeforeAll
        static void findNothingOfTheTestsBefore(EmbeddedBroker broker) {
            assertThat(topics(broker)).containsExactlyInAnyOrder("orders", "payments");
            broker.createTopic("inside", 1);
        }

        @Test
        void usesTheSameBroker(EmbeddedBroker broker) {
            assertThat(broker.port()).isEqualTo(port);
            assertThat(topics(broker)).containsExactlyInAnyOrder("orders", "payments", "inside");
        }
    }
}
