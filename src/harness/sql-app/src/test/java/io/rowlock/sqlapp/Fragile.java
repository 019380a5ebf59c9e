package io.rowlock.sqlapp;

import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** One method for each kind of channel. Each fails for a negative number. */
@Singleton
class Fragile {

    public record Amount(int number) {}

    final List<Integer> calls = new CopyOnWriteArrayList<>();

    @Incoming("fragile-plain")
    void plain(Amount amount) {
        take(amount);
    }

    @Incoming("fragile-once")
    @Transactional
    void once(Amount amount) {
        take(amount);
    }

    @Incoming("fragile-inbox")
    @Transactional
    void inbox(Amount amount) {
        take(amount);
    }

    @Incoming("fragile-queue")
    void queue(Amount amount) {
        take(amount);
    }

    @Incoming("fragile-retried")
    void retried(Amount amount) {
        take(amount);
    }

    private void take(Amount amount) {
        calls.add(amount.number());
        if (amount.number() < 0) {
            throw new IllegalArgumentException(amount.number() + " is negative");
        }
    }
}
