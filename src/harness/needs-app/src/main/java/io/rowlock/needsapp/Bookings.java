package io.rowlock.needsapp;

import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The channels that use the database. */
@Singleton
public class Bookings {

    private final Emitter<String> bookings;

    Bookings(@Channel("bookings") Emitter<String> bookings) {
        this.bookings = bookings;
    }

    @Incoming("shop-once")
    @Transactional
    void once(String payment) {
        bookings.send("once " + Payments.check(payment));
    }

    @Incoming("shop-inbox")
    @Transactional
    void inbox(String payment) {
        bookings.send("inbox " + Payments.check(payment));
    }
}
