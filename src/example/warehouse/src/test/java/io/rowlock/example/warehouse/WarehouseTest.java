package io.rowlock.example.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.example.warehouse.OrderEvent.OrderExpired;
import io.rowlock.example.warehouse.OrderEvent.OrderPaid;
import io.rowlock.example.warehouse.OrderEvent.OrderPlaced;
import io.rowlock.example.warehouse.StockEvent.Rejected;
import io.rowlock.example.warehouse.StockEvent.Released;
import io.rowlock.example.warehouse.StockEvent.Reserved;
import io.rowlock.example.warehouse.StockEvent.Shipped;
import io.rowlock.example.warehouse.StockEvent.SoldOut;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.memory.InMemoryConnector;
import io.smallrye.reactive.messaging.memory.InMemorySink;
import io.smallrye.reactive.messaging.memory.InMemorySource;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** Tests the warehouse with SmallRye's in-memory connector in place of the topics. */
@QuarkusTest
@QuarkusTestResource(WarehouseTest.InMemoryChannels.class)
@SafetyTier
class WarehouseTest {

    public static class InMemoryChannels implements QuarkusTestResourceLifecycleManager {
        @Override
        public Map<String, String> start() {
            Map<String, String> settings = new HashMap<>(InMemoryConnector.switchIncomingChannelsToInMemory("orders"));
            settings.putAll(InMemoryConnector.switchOutgoingChannelsToInMemory("fulfilment"));
            return settings;
        }

        @Override
        public void stop() {
            InMemoryConnector.clear();
        }
    }

    @Inject
    @Any
    InMemoryConnector channels;

    @Test
    void anOrderHasSeveralEventsOrNone() {
        InMemorySource<OrderEvent> orders = channels.source("orders");
        InMemorySink<StockEvent> fulfilment = channels.sink("fulfilment");

        orders.send(new OrderPlaced("1", "cheese", 10))
                .send(new OrderPlaced("2", "cheese", 1))
                .send(new OrderExpired("2"))
                .send(new OrderExpired("1"))
                .send(new OrderPlaced("3", "cheese", 1))
                .send(new OrderPaid("3"));

        Wait.await("the warehouse has handled the orders")
                .untilAsserted(() -> assertThat(fulfilment.received())
                        .<Object>map(Message::getPayload)
                        .containsExactly(
                                new Reserved("1"),
                                new SoldOut("cheese"),
                                new Rejected("2"),
                                new Released("1"),
                                new Reserved("3"),
                                new Shipped("3", "cheese", 1)));
    }
}
