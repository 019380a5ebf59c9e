package io.rowlock.postgres;

import io.rowlock.ports.Backoff;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node's embedded PostgreSQL. Starts the server in the background, or adopts one that a killed node left running.
 * Restarts it if it dies, and stops it in {@link #close}. The caller must hold the data directory's lock.
 */
public final class EmbeddedPostgres implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(EmbeddedPostgres.class.getName());
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Backoff BACKOFF = new Backoff(FIRST_PAUSE.multipliedBy(2), Duration.ofSeconds(5));

    private final PostgresHome home;
    private final int port;
    private final Password password;
    private final Thread supervisor;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private volatile @Nullable Postmaster postmaster;
    private volatile boolean closing;
    private final boolean endsWithProcess;
    private volatile @Nullable KillGuard guard;

    private EmbeddedPostgres(
            PostgresHome home, @Nullable Postmaster orphan, int port, Password password, boolean endsWithProcess) {
        this.endsWithProcess = endsWithProcess;
        this.home = home;
        this.postmaster = orphan;
        this.port = port;
        this.password = password;
        this.supervisor = new Thread(this::supervise, "embedded-postgresql");
        supervisor.setDaemon(true);
    }

    /**
     * Begins to start the server below a node's data directory and returns at once; {@link #awaitReady} tells how it went.
     *
     * @throws EmbeddedPostgresException if it is clear already that it cannot start, or if its database has moved
     */
    public static EmbeddedPostgres launch(Path dataDirectory) {
        return launch(dataDirectory, false);
    }

    /** Like {@link #launch}, but the server also stops if this process is killed. The caller checks the {@link MoveMark}. */
    public static EmbeddedPostgres launchForCommand(Path dataDirectory) {
        return launch(dataDirectory, true);
    }

    private static EmbeddedPostgres launch(Path dataDirectory, boolean forCommand) {
        // Rejects an unsupported platform before anything is written.
        var unused = Platform.current().archive();
        try {
            PostgresHome home = PostgresHome.in(dataDirectory);
            MoveMark mark = forCommand ? null : MoveMark.read(dataDirectory);
            if (mark != null) {
                throw new EmbeddedPostgresException(mark.explain(dataDirectory));
            }
            Password password = Password.load(home);
            Postmaster orphan = Postmaster.running(home);
            PostmasterFile file = orphan == null ? null : PostmasterFile.read(home.data());
            int port = file == null ? home.port() : file.port();
            EmbeddedPostgres embedded =
                    new EmbeddedPostgres(home, file == null ? null : orphan, port, password, forCommand);
            embedded.supervisor.start();
            return embedded;
        } catch (IOException e) {
            throw failure(dataDirectory, e);
        }
    }

    /** Whether a database was initialized below this data directory. Writes nothing. */
    public static boolean existsIn(Path dataDirectory) {
        return PostgresHome.isInitializedIn(dataDirectory);
    }

    /** The server's URL, which does not change until {@link #close}. */
    public String jdbcUrl() {
        return jdbcUrl(port);
    }

    static String jdbcUrl(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    public String username() {
        return Postmaster.ROLE;
    }

    public String password() {
        return password.text();
    }

    /** The server's process, or -1 while there is none. */
    public long pid() {
        Postmaster current = postmaster;
        return current == null ? -1 : current.pid();
    }

    /**
     * Waits until the server takes connections for the first time, or {@link #endWait} is called.
     *
     * @throws EmbeddedPostgresException if it cannot start, or not within {@code limit}
     */
    public void awaitReady(Duration limit) throws InterruptedException {
        try {
            ready.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new EmbeddedPostgresException(
                    "The embedded PostgreSQL was not ready after " + limit.toSeconds() + " s: it may be recovering,"
                            + " so check " + home.log() + " and start the node again.",
                    e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EmbeddedPostgresException refused) {
                throw refused;
            }
            throw failure(home.root(), e.getCause() == null ? e : e.getCause());
        }
    }

    /** Lets {@link #awaitReady} return at once, whether the server is ready or not. */
    public void endWait() {
        ready.complete(null);
    }

    private static EmbeddedPostgresException failure(Path where, Throwable cause) {
        if (cause instanceof FileSystemException file && file.getFile() != null) {
            String owner = foreignOwner(Path.of(file.getFile()));
            if (owner != null) {
                return new EmbeddedPostgresException(
                        "The embedded PostgreSQL cannot use " + file.getFile() + ", which belongs to user " + owner
                                + ": start the node as that user, or give " + where + " to this user with chown -R.",
                        cause);
            }
        }
        return new EmbeddedPostgresException(
                "The embedded PostgreSQL in " + where + " cannot be started (" + cause + "): correct that, "
                        + EmbeddedPostgresException.CONFIGURE_ANOTHER + ".",
                cause);
    }

    /** Returns the file's owner if that is known to be another user. */
    private static @Nullable String foreignOwner(Path file) {
        try {
            String owner = Files.getOwner(file).getName();
            return PostgresUser.isRoot() || owner.equals(System.getProperty("user.name")) ? null : owner;
        } catch (IOException unknown) {
            return null;
        }
    }

    /** The supervisor's loop: starts the server, waits for its exit, and restarts it unless it was closed. */
    private void supervise() {
        try {
            Postmaster current = startedOrAdopted();
            ready.complete(null);
            while (!closing) {
                current.awaitEnd();
                if (!closing) {
                    LOG.log(System.Logger.Level.WARNING, "The embedded PostgreSQL has died; starting it again");
                    current = restarted();
                }
            }
        } catch (InterruptedException e) {
            // Only close() interrupts, and it stops what is running.
            ready.completeExceptionally(e);
        } catch (IOException | RuntimeException e) {
            ready.completeExceptionally(e);
        }
    }

    private Postmaster startedOrAdopted() throws IOException, InterruptedException {
        Postmaster orphan = postmaster;
        if (orphan == null) {
            Postmaster.stopMoved(home);
        } else if (!password.isSetIn(home.data())) {
            orphan.stopBecause("its password must be set");
        } else {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Taking over the embedded PostgreSQL that still runs as process {0}",
                    Long.toString(orphan.pid()));
            guardAgainstKill();
            if (orphan.becomesReady(home, START_LIMIT)) {
                return orphan;
            }
            // The killed node had told it to stop.
            LOG.log(System.Logger.Level.INFO, "That PostgreSQL has ended; starting another one");
        }
        return started(DataInUseException.class::isInstance);
    }

    private Postmaster restarted() throws IOException, InterruptedException {
        Thread.sleep(FIRST_PAUSE.toMillis());
        return started(failure -> true);
    }

    /** Starts the server, and retries while {@code mayPass} accepts the failure. */
    private Postmaster started(Predicate<Exception> mayPass) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                // Without a free file descriptor, a running server appears dead.
                Postmaster alive = Postmaster.running(home);
                Postmaster next = alive != null ? alive : launchServer();
                postmaster = next;
                next.awaitReady(home, START_LIMIT);
                return next;
            } catch (IOException | EmbeddedPostgresException e) {
                if (!mayPass.test(e)) {
                    throw e;
                }
                if (e instanceof DataInUseException) {
                    Postmaster.stopUnlisted(home);
                }
                Duration pause = BACKOFF.pause(attempt);
                LOG.log(
                        System.Logger.Level.ERROR,
                        "Starting the embedded PostgreSQL failed, next try in " + pause.toMillis() + " ms: "
                                + e.getMessage());
                Thread.sleep(pause.toMillis());
            }
        }
    }

    private Postmaster launchServer() throws IOException, InterruptedException {
        ServerLauncher launcher = ServerLauncher.prepare(home, port, password);
        guardAgainstKill();
        return launcher.launch(port);
    }

    private void guardAgainstKill() throws IOException {
        if (endsWithProcess && guard == null) {
            guard = KillGuard.stopping(home);
        }
    }

    /** Stops the server and waits for its end. */
    @Override
    public void close() {
        closing = true;
        supervisor.interrupt();
        try {
            supervisor.join(Duration.ofSeconds(10).toMillis());
            Postmaster current = postmaster;
            if (current != null) {
                current.stop();
            }
            KillGuard started = guard;
            if (started != null) {
                started.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
