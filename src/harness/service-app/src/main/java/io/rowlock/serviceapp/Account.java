package io.rowlock.serviceapp;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The number of payments that the service has booked for an account. */
@Entity
public class Account extends PanacheEntityBase {

    private static final int ACCOUNTS = 1_000;
    private static final int BAD_EVERY = Integer.getInteger("billing.bad-every", 0);

    @Id
    public long id;

    public long balance;

    static long numberOf(String payment) {
        return Long.parseLong(payment.strip());
    }

    /** Returns the receipt: the payment's number, and the machine's monotonic time in nanoseconds. */
    static String book(String payment) {
        long number = numberOf(payment);
        if (BAD_EVERY > 0 && number % BAD_EVERY == 0) {
            throw new IllegalArgumentException("Payment " + number + " is invalid");
        }
        update("balance = balance + 1 where id = ?1", number % ACCOUNTS);
        return number + " " + System.nanoTime();
    }
}
