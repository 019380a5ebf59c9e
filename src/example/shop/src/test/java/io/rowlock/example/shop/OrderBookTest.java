package io.rowlock.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.example.shop.OrderEvent.OrderExpired;
import io.rowlock.example.shop.OrderEvent.OrderPaid;
import io.rowlock.example.shop.OrderEvent.OrderPlaced;
import io.rowlock.example.shop.StockEvent.Reserved;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the shop without the warehouse. */
@QuarkusTest
@SafetyTier
class OrderBookTest {

    @Inject
    OrderBook book;

    @Inject
    RowlockCompanion rowlock;

    @BeforeEach
    void reset() {
        rowlock.reset();
    }

    @Test
    void anUnpaidOrderExpires() {
        Purchase order = Purchase.of("Ada", "bread", 2);
        book.place(order);

        rowlock.advanceScheduled(Duration.ofMinutes(15));

        assertThat(rowlock.awaitRecords("orders", 2, OrderEvent.class))
                .map(ConsumerRecord::value)
                .containsExactly(new OrderPlaced(order.id, "bread", 2), new OrderExpired(order.id));
    }

    @Test
    void anEventOfAnUnknownOrderFails() {
        rowlock.send("fulfilment", "4711", new Reserved("4711"));

        assertThat(rowlock.awaitFailure("fulfilment")).hasMessage("The order 4711 does not exist");
    }

    @Test
    void aPaidOrderDoesNotExpire() {
        Purchase order = reserved();

        assertThat(book.pay(order.id)).isTrue();

        assertThat(rowlock.advanceScheduled(Duration.ofDays(1))).isZero();
        assertThat(rowlock.awaitRecords("orders", 2, OrderEvent.class).get(1).value())
                .isEqualTo(new OrderPaid(order.id));
    }

    @Test
    void anExpiredOrderCannotBePaid() {
        Purchase order = reserved();
        assertThat(rowlock.advanceScheduled(Duration.ofMinutes(10))).isZero();
        assertThat(rowlock.advanceScheduled(Duration.ofMinutes(5))).isOne();
        rowlock.awaitRecords("orders", 2, OrderEvent.class);

        assertThat(book.pay(order.id)).isFalse();
    }

    private Purchase reserved() {
        Purchase order = Purchase.of("Ada", "milk", 1);
        book.place(order);
        rowlock.send("fulfilment", order.id, "{\"type\":\"SoldOut\",\"item\":\"milk\"}");
        rowlock.send("fulfilment", order.id, new Reserved(order.id));
        rowlock.awaitCaughtUp("shop", "fulfilment");
        return order;
    }
}
