package io.rowlock.example.shop;

import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.Record;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.SQLException;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Changes orders. Each method commits its row, the records that it sends and the position of its reply in one transaction. */
@Singleton
public class OrderBook {

    private final OrderTable table;
    private final MutinyEmitter<Record<String, Order>> orders;
    private final MutinyEmitter<Record<String, Status>> statuses;

    OrderBook(
            OrderTable table,
            @Channel("orders") MutinyEmitter<Record<String, Order>> orders,
            @Channel("status") MutinyEmitter<Record<String, Status>> statuses) {
        this.table = table;
        this.orders = orders;
        this.statuses = statuses;
    }

    /** The customer is the record key, so each customer's orders are packed in sequence. */
    @Transactional(rollbackOn = SQLException.class)
    void place(Order order) throws SQLException {
        table.insert(order);
        orders.sendAndAwait(Record.of(order.customer(), order));
        statuses.sendAndAwait(Record.of(order.id(), new Status(order, "waiting", "")));
    }

    @Incoming("packed")
    @Transactional
    void packed(Parcel parcel) throws SQLException {
        finish(new Status(parcel.order(), "packed", parcel.grams() + " g"));
    }

    @Incoming("refused")
    @Transactional
    void refused(Order order, IncomingKafkaRecordMetadata<String, Order> letter) throws SQLException {
        finish(new Status(order, "refused", letter.getHeader("dead-letter-reason")));
    }

    /** The warehouse has no database and works at least once, so it can write a second reply for an order. */
    private void finish(Status status) throws SQLException {
        if (table.finish(status.order(), status.state())) {
            statuses.sendAndAwait(Record.of(status.order().id(), status));
        }
    }
}
