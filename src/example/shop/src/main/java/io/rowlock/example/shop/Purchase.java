package io.rowlock.example.shop;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

/** A customer's order. SQL reserves the word {@code order}. */
@Entity
public class Purchase extends PanacheEntityBase {
    @Id
    public String id = UUID.randomUUID().toString();

    public String customer;
    public String item;
    public int count;
    public Instant placed = Instant.now();

    /** One of placed, reserved, rejected, paid, shipped and released. */
    public String state = "placed";

    static Purchase of(String customer, String item, int count) {
        Purchase order = new Purchase();
        order.customer = customer;
        order.item = item;
        order.count = count;
        return order;
    }
}
