package io.rowlock.yearwar;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** A bean that joins its caller's transaction, and rejects negative payments. */
@ApplicationScoped
public class Validator {

    @Transactional
    public void check(String payment) {
        if (payment.startsWith("-")) {
            throw new IllegalArgumentException("Payment " + payment + " is invalid");
        }
    }
}
