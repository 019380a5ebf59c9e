package io.rowlock.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.rowlock.connector.Record;
import io.rowlock.example.shop.OrderEvent.OrderExpired;
import io.rowlock.example.shop.OrderEvent.OrderPaid;
import io.rowlock.example.shop.OrderEvent.OrderPlaced;
import io.rowlock.example.shop.StockEvent.Reserved;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.memory.InMemoryConnector;
import io.smallrye.reactive.messaging.memory.InMemorySink;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the shop with SmallRye's in-memory connector in place of its outbox. */
@QuarkusTest
@TestProfile(InMemoryTest.OrdersInMemory.class)
@SafetyTier
class InMemoryTest {

    public static class OrdersInMemory implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of("mp.messaging.outgoing.orders.connector", "smallrye-in-memory");
        }
    }

    @Inject
    OrderBook book;

    @Inject
    RowlockCompanion rowlock;

    @Inject
    @Any
    InMemoryConnector channels;

    @Test
    void aPaymentCancelsTheExpiry() {
        InMemorySink<Record<String, OrderEvent>> orders = channels.sink("orders");
        Purchase order = Purchase.of("Ada", "bread", 2);
        book.place(order);
        rowlock.send("fulfilment", order.id, new Reserved(order.id));
        rowlock.within(Wait.TIMEOUT).awaitCaughtUp("shop", "fulfilment");

        assertThat(book.pay(order.id)).isTrue();

        Wait.await("the events")
                .untilAsserted(() -> assertThat(orders.received())
                        .map(message -> message.getPayload().value())
                        .containsExactly(
                                new OrderPlaced(order.id, "bread", 2),
                                new OrderExpired(order.id),
                                new OrderPaid(order.id)));
    }
}
