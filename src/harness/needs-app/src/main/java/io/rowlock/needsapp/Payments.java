package io.rowlock.needsapp;

import java.io.File;

/** The bug that makes the channels fail a record, until the test fixes it. */
final class Payments {

    private Payments() {}

    static String check(String payment) {
        if (payment.equals("bad") && !new File(System.getProperty("shop.fix")).exists()) {
            throw new IllegalArgumentException("The payment is bad");
        }
        return payment;
    }
}
