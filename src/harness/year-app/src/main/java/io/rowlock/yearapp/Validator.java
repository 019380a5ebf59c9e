package io.rowlock.yearapp;

import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;

/** A bean that joins its caller's transaction, and rejects negative payments. */
@Singleton
public class Validator {

    @Transactional
    public void check(String payment) {
        if (payment.startsWith("-")) {
            throw new IllegalArgumentException("Payment " + payment + " is invalid");
        }
    }
}
