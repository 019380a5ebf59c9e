package io.rowlock.springyear;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A bean that joins its caller's transaction, and rejects negative payments. */
@Component
public class Validator {

    @Transactional
    public void check(String payment) {
        if (payment.startsWith("-")) {
            throw new IllegalArgumentException("Payment " + payment + " is invalid");
        }
    }
}
