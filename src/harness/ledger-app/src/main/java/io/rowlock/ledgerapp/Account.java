package io.rowlock.ledgerapp;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The sum of the amounts that this service has booked for an account. */
@Entity
public class Account extends PanacheEntityBase {

    @Id
    public int id;

    public long balance;

    static void add(int id, long amount) {
        update("balance = balance + ?1 where id = ?2", amount, id);
    }
}
