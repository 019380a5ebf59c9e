package io.rowlock.example.shop;

import io.rowlock.connector.Record;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.jboss.resteasy.reactive.RestForm;

/** Accepts orders. The customer is the record key, so each customer's orders are packed in sequence. */
@Path("/orders")
public class Orders {

    @Channel("orders")
    MutinyEmitter<Record<String, Order>> orders;

    /** Responds when all in-sync replicas have stored the order. */
    @POST
    public Uni<Order> place(@RestForm String customer, @RestForm String item, @RestForm int count) {
        Order order = new Order(UUID.randomUUID().toString(), customer, item, count);
        return orders.send(Record.of(customer, order)).replaceWith(order);
    }
}
