package io.rowlock.yearapp;

import io.quarkus.hibernate.orm.panache.PanacheEntity;
import jakarta.persistence.Entity;

/** The effect of one payment. It has an id from a sequence, so Hibernate inserts it during the commit. */
@Entity
public class Booking extends PanacheEntity {

    public String consumer = "";
    public long payment;

    static void store(String consumer, String payment) {
        Booking booking = new Booking();
        booking.consumer = consumer;
        booking.payment = Long.parseLong(payment);
        booking.persist();
    }
}
