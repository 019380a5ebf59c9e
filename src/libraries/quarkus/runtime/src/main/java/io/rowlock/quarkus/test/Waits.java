package io.rowlock.quarkus.test;

import io.quarkus.arc.Arc;
import io.rowlock.quarkus.runtime.testing.TestChannels;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Polls for conditions, and explains a wait that has timed out. */
final class Waits {

    private static final long POLL_INTERVAL_MS = 10;
    private static final int FAILURES_SHOWN = 5;

    private Waits() {}

    /** Returns a bean of the application under test. It is empty if the application runs in another process. */
    static <T> Optional<T> bean(Class<T> type) {
        return Optional.ofNullable(Arc.container())
                .map(container -> container.instance(type).get());
    }

    /** Returns false if the limit passes first. */
    static boolean poll(Duration limit, BooleanSupplier condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_INTERVAL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("The wait was interrupted", e);
            }
        }
        return true;
    }

    /** The error lists the records that have failed in the application, and has the first one's exception as its cause. */
    static AssertionError timedOut(Duration limit, String expected, String actual) {
        StringBuilder message = new StringBuilder("Waited " + limit.toMillis() + " ms for " + expected + ". " + actual);
        Optional<TestChannels> channels = bean(TestChannels.class);
        Map<TestChannels.Delivery, Throwable> failures =
                channels.map(TestChannels::failures).orElse(Map.of());
        failures.entrySet().stream().limit(FAILURES_SHOWN).forEach(failure -> {
            TestChannels.Delivery record = failure.getKey();
            message.append(String.format(
                    "%nChannel %s has %s at offset %d of %s: %s",
                    record.channel(),
                    channels.orElseThrow().stoppedChannels().containsKey(record.channel()) ? "stopped" : "failed",
                    record.offset(),
                    record.partition(),
                    failure.getValue()));
        });
        if (failures.size() > FAILURES_SHOWN) {
            message.append(String.format("%nFurther records have failed."));
        }
        if (!failures.isEmpty()) {
            message.append(String.format("%nIf an earlier test has sent that, call reset() before each test."));
        }
        return new AssertionError(
                message.toString(), failures.values().stream().findFirst().orElse(null));
    }
}
