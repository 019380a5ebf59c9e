package io.rowlock.example.warehouse;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Items that wait for their payment. */
@Entity
public class Reservation extends PanacheEntityBase {
    @Id
    public String id;

    public String item;
    public int count;
}
