package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.attach.AttachedDatabase;
import io.rowlock.broker.outbox.attach.DatabaseDriver;
import io.rowlock.broker.outbox.attach.DatabaseException;
import io.rowlock.broker.outbox.attach.DatabaseLogin;
import io.rowlock.ports.WorkerPool;
import java.util.List;
import java.util.concurrent.Executor;

/** Connects a node to applications' databases in PostgreSQL. Thread-safe. */
public final class JdbcDatabaseDriver implements DatabaseDriver {

    private static final System.Logger LOG = System.getLogger(JdbcDatabaseDriver.class.getName());

    /** The engine limits its requests. The threads are daemons, so a node's stop does not wait for an installation. */
    private final Executor threads = WorkerPool.unbounded(
            "rowlock-attach",
            failure -> LOG.log(System.Logger.Level.ERROR, "A check of a database has failed", failure));

    private final List<SourceSettings> configured;
    private final boolean clientsUseTls;

    /** @param clientsUseTls whether the rule of {@link DatabaseTls} applies */
    public JdbcDatabaseDriver(List<SourceSettings> configured, boolean clientsUseTls) {
        this.configured = List.copyOf(configured);
        this.clientsUseTls = clientsUseTls;
    }

    @Override
    public List<AttachedDatabase> configured() {
        return configured.stream()
                .<AttachedDatabase>map(settings -> new JdbcAttachedDatabase(settings, threads))
                .toList();
    }

    @Override
    public AttachedDatabase of(DatabaseLogin login) {
        return new JdbcAttachedDatabase(settingsOf(login, clientsUseTls), threads);
    }

    /**
     * An empty password is passed on too, because the driver would otherwise read the node's file {@code .pgpass}.
     *
     * @throws DatabaseException as {@link #of} does
     */
    public static SourceSettings settingsOf(DatabaseLogin login, boolean clientsUseTls) {
        try {
            // The driver acts on some parameters as soon as it parses a URL.
            UrlParameters.check(login.url());
            String url = clientsUseTls && DatabaseTls.isNeeded(login.url(), List.of())
                    ? DatabaseTls.require(login.url())
                    : login.url();
            Principal principal = login.principal().isEmpty()
                    ? null
                    : SourceSettings.parsePrincipal(login.principal())
                            .orElseThrow(() -> new IllegalArgumentException("the principal '" + login.principal()
                                    + "' is invalid: write one such as User:shop"));
            SourceSettings tableOwner = login.tableOwner().isEmpty()
                    ? null
                    : new SourceSettings(login.name(), url, login.tableOwner(), login.tableOwnerPassword(), principal);
            return new SourceSettings(
                    login.name(), url, login.username(), login.password(), principal, tableOwner, null);
        } catch (IllegalArgumentException e) {
            throw DatabaseException.invalid(String.valueOf(e.getMessage()));
        }
    }
}
