package io.rowlock.connector.sql;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rejects an application in which a channel may be meant to be part of a database transaction, and does not say whether it is. Its
 * methods throw {@link IllegalArgumentException}. Thread-safe.
 */
public final class SqlIntents {

    // Guarded by this. Servers create incoming and outgoing channels in either order.
    private @Nullable String exactlyOnce;
    private final Set<String> undecided = new TreeSet<>();

    public synchronized void addExactlyOnce(String channel) {
        exactlyOnce = channel;
        checkOutgoing();
    }

    /** A channel with Kafka's transactions cannot use the outbox, so it has decided. */
    public synchronized void addOutgoing(String channel, Map<String, String> attributes) {
        if (!isSet(attributes, "outbox") && !isSet(attributes, "transactional.id")) {
            undecided.add(channel);
            checkOutgoing();
        }
    }

    private void checkOutgoing() {
        if (exactlyOnce != null && !undecided.isEmpty()) {
            String channel = undecided.iterator().next();
            String line = "mp.messaging.outgoing." + channel + ".outbox=";
            throw new IllegalArgumentException("Channel " + exactlyOnce + " is exactly-once, but channel " + channel
                    + " would publish the records of a transaction that rolls back. To write them with the transaction, set "
                    + line + "true. To send them at once, set " + line + "false");
        }
    }

    /** Checks an incoming channel that is not exactly-once, although its method writes to an outbox. */
    public static void checkFeeding(String channel, Map<String, String> attributes) {
        if (!isSet(attributes, "exactly-once")) {
            String line = "mp.messaging.incoming." + channel + ".exactly-once=";
            throw new IllegalArgumentException("Channel " + channel
                    + " writes to an outbox, but a crash would repeat its records and their results. To process each record once, set "
                    + line + "true. To accept repeats, set " + line + "false");
        }
    }

    private static boolean isSet(Map<String, String> attributes, String name) {
        return !attributes.getOrDefault(name, "").isBlank();
    }
}
