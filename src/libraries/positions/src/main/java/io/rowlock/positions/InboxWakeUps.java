package io.rowlock.positions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.sql.DataSource;

/**
 * Wakes an idle worker when a node has filled its inbox. While any worker of a datasource waits, one connection of its pool listens for all
 * of them. Workers poll anyway, so a lost notification only delays the records. Thread-safe.
 */
public final class InboxWakeUps {
    private static final System.Logger LOG = System.getLogger(InboxWakeUps.class.getName());

    /** The connection returns to the pool at most this long after the last worker has stopped waiting. */
    private static final Duration SLICE = Duration.ofMillis(100);

    /** A pool may report a connection as leaked after 2 s. */
    private static final int SLICES_MAX = 12;

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final DataSource source;
    private final Executor threads;

    // Guarded by this. The keys are the inboxes' payloads.
    private final Map<String, Deque<CompletableFuture<Void>>> waiting = new HashMap<>();
    private final Set<String> missed = new HashSet<>();
    private boolean isListening;
    private long retryNanos = System.nanoTime();

    /** @param threads may be blocked for about a second at a time */
    public InboxWakeUps(DataSource source, Executor threads) {
        this.source = source;
        this.threads = threads;
    }

    /** Completes when the inbox may have new records. The caller must complete it itself when it stops waiting. */
    public CompletableFuture<Void> next(Inbox inbox) {
        String payload = inbox.payload();
        CompletableFuture<Void> wakeUp = new CompletableFuture<>();
        synchronized (this) {
            if (missed.remove(payload)) {
                return CompletableFuture.completedFuture(null);
            }
            Deque<CompletableFuture<Void>> workers = waiting.computeIfAbsent(payload, any -> new ArrayDeque<>());
            workers.removeIf(CompletableFuture::isDone);
            workers.add(wakeUp);
        }
        listenIfNeeded();
        return wakeUp;
    }

    /** Wakes one more worker, because another one has found a record. */
    public void wakeAnother(Inbox inbox) {
        wake(inbox.payload(), false);
    }

    /** @param remembers whether a worker that is about to wait is woken too */
    private void wake(String payload, boolean remembers) {
        CompletableFuture<Void> worker;
        do {
            synchronized (this) {
                Deque<CompletableFuture<Void>> workers = waiting.get(payload);
                worker = workers == null ? null : workers.pollLast();
                if (worker == null && workers != null && remembers) {
                    missed.add(payload);
                }
            }
        } while (worker != null && !worker.complete(null));
    }

    private synchronized boolean isAnyWaiting() {
        return waiting.values().stream().flatMap(Deque::stream).anyMatch(worker -> !worker.isDone());
    }

    private void listenIfNeeded() {
        synchronized (this) {
            if (isListening || !PgDriver.isVisible() || System.nanoTime() - retryNanos < 0 || !isAnyWaiting()) {
                return;
            }
            isListening = true;
        }
        threads.execute(this::listenForAWhile);
    }

    private void listenForAWhile() {
        boolean hasListened = false;
        try (Connection connection = source.getConnection()) {
            PgDriver driver = PgDriver.of(connection);
            hasListened = driver != null && listen(connection, driver);
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot listen for an inbox's records, so its workers only poll", e);
        } finally {
            synchronized (this) {
                isListening = false;
                retryNanos = System.nanoTime() + (hasListened ? 0 : AFTER_FAILURE.toNanos());
            }
        }
        listenIfNeeded();
    }

    /** Returns false behind a pooler, which would pass the subscription on to other clients. It reports another process id. */
    private boolean listen(Connection connection, PgDriver driver) throws SQLException {
        connection.setAutoCommit(true);
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
                if (!row.next() || row.getInt(1) != driver.processId(connection)) {
                    return false;
                }
            }
            statement.execute("LISTEN rowlock_inbox");
            try {
                for (int slice = 0; slice < SLICES_MAX && isAnyWaiting(); slice++) {
                    driver.awaitNotifications(connection, SLICE).forEach(payload -> wake(payload, true));
                }
            } finally {
                statement.execute("UNLISTEN rowlock_inbox");
            }
            return true;
        }
    }
}
