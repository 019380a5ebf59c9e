package io.rowlock.springyear;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/** The effect of one payment. */
@Entity
public class Booking {

    @Id
    @GeneratedValue
    long id;

    String consumer = "";
    long payment;
}
