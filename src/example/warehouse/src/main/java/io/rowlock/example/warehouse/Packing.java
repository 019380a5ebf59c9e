package io.rowlock.example.warehouse;

import io.rowlock.connector.Record;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.NoSuchElementException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Packs orders one at a time. An exception sends the order to the dead-letter topic, and packing continues. */
@ApplicationScoped
public class Packing {

    private static final Map<String, Integer> GRAMS = Map.of("bread", 750, "cheese", 200, "milk", 1030);

    @Incoming("orders")
    @Outgoing("packed")
    Record<String, Parcel> pack(Order order) {
        Integer grams = GRAMS.get(order.item());
        if (grams == null) {
            throw new NoSuchElementException("there is no " + order.item() + " here");
        }
        return Record.of(order.customer(), new Parcel(order, order.count() * grams));
    }
}
