package io.rowlock.example.warehouse;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** How many of an item are not reserved. */
@Entity
public class Stock extends PanacheEntityBase {
    @Id
    public String item;

    public int available;
}
