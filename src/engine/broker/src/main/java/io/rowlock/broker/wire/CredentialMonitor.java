package io.rowlock.broker.wire;

import io.rowlock.broker.security.Credential;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ends a connection once one of its credentials is no longer valid. Confined to the connection's event loop. */
final class CredentialMonitor {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** A producer still receives its acknowledgements, but a waiting fetch cannot keep the connection open. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

    private final ServerConnection connection;
    private final Consumer<String> audit;
    private Scheduler.@Nullable Timer timer;
    private boolean ending;

    /** @param audit receives the reason for which the connection ends */
    CredentialMonitor(ServerConnection connection, Consumer<String> audit) {
        this.connection = connection;
        this.audit = audit;
    }

    /** Replaces the monitored credential. */
    void monitor(Credential credential, String reason) {
        schedule(INTERVAL, () -> {
            if (credential.isValid()) {
                monitor(credential, reason);
            } else {
                end(reason);
            }
        });
    }

    /** Replaces the monitored credential with one that is checked only once. */
    void checkAfter(Duration delay, Credential credential, String reason) {
        schedule(delay, () -> {
            if (!credential.isValid()) {
                end(reason);
            }
        });
    }

    private void end(String reason) {
        audit.accept(reason);
        schedule(DRAIN_TIME, connection::close);
        ending = true;
        connection.drain();
    }

    private void schedule(Duration delay, Runnable task) {
        if (!ending) {
            cancel();
            timer = connection.scheduler().schedule(delay, task);
        }
    }

    void closed() {
        ending = true;
        cancel();
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
