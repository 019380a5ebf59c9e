package io.rowlock.quarkus.devservice;

import io.rowlock.embedded.EmbeddedBroker;
import java.util.HashSet;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/** The databases whose outboxes one broker relays. Thread-safe. */
final class AttachedOutboxes {

    private final Set<String> urls = new HashSet<>();

    /**
     * Attaches a database, unless an earlier start of an application has done so.
     *
     * @param source has the key {@code url}, and optionally {@code username} and {@code password}
     */
    synchronized void attach(EmbeddedBroker broker, Properties source) {
        String url = Objects.requireNonNull(source.getProperty("url"));
        if (urls.contains(url)) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader application = thread.getContextClassLoader();
        // The relay's threads inherit the context class loader. With the application's, Vert.x would load a JSON
        // codec that does not fit the broker's copy of its classes.
        thread.setContextClassLoader(AttachedOutboxes.class.getClassLoader());
        try {
            broker.attachOutbox(
                    "dev-" + (urls.size() + 1), url, source.getProperty("username"), source.getProperty("password"));
            urls.add(url);
        } finally {
            thread.setContextClassLoader(application);
        }
    }
}
