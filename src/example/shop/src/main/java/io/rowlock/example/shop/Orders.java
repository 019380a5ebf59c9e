package io.rowlock.example.shop;

import io.rowlock.connector.Record;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.reactive.messaging.Channel;

/** Accepts orders. The customer is the record key, so each customer's orders are packed in sequence. */
@Path("/orders")
public class Orders {

    @Channel("orders")
    MutinyEmitter<Record<String, Order>> orders;

    /** Responds when all in-sync replicas have stored the order. */
    @POST
    public Uni<Order> place(@BeanParam OrderForm form) {
        Order order = form.toOrder();
        return orders.send(Record.of(order.customer(), order)).replaceWith(order);
    }
}
