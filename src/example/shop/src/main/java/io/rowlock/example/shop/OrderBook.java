package io.rowlock.example.shop;

import io.rowlock.connector.Record;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.ScheduledRecords;
import io.rowlock.example.shop.OrderEvent.OrderExpired;
import io.rowlock.example.shop.OrderEvent.OrderPaid;
import io.rowlock.example.shop.OrderEvent.OrderPlaced;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Locale;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Changes orders. Each method commits its row and its records together. */
@ApplicationScoped
public class OrderBook {

    @Channel("orders")
    Emitter<Record<String, OrderEvent>> events;

    @Inject
    ScheduledRecords scheduled;

    @ConfigProperty(name = "shop.time-to-pay", defaultValue = "15m")
    Duration timeToPay;

    @Transactional
    void place(Purchase order) {
        order.persist();
        events.send(Record.of(order.id, new OrderPlaced(order.id, order.item, order.count)));
        events.send(Message.of(Record.<String, OrderEvent>of(order.id, new OrderExpired(order.id)))
                .addMetadata(ScheduledDelivery.at(order.placed.plus(timeToPay)).withId("expire-" + order.id)));
    }

    /** Returns false if the order is not reserved, or has expired. */
    @Transactional
    boolean pay(String id) {
        Purchase order = Purchase.findById(id, LockModeType.PESSIMISTIC_WRITE);
        if (order == null || !order.state.equals("reserved") || !scheduled.cancel("orders", "expire-" + id)) {
            return false;
        }
        order.state = "paid";
        events.send(Record.of(id, new OrderPaid(id)));
        return true;
    }

    @Incoming("fulfilment")
    @Transactional
    void update(StockEvent event) {
        Purchase order = Purchase.findById(event.order(), LockModeType.PESSIMISTIC_WRITE);
        if (order == null) {
            throw new IllegalStateException("The order " + event.order() + " does not exist");
        }
        order.state = event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
}
