package io.rowlock.bench.broker;

import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.TcpProxy;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Puts servers a round trip of 1 ms apart, with proxies. */
public final class Distance implements AutoCloseable {
    public static final String LOOPBACK = "127.0.0.1";

    private static final Duration ONE_WAY = Duration.ofNanos(500_000);

    private final Deque<Runnable> stops = new ArrayDeque<>();

    /** Returns a port that leads to this one with the delay. */
    public int delayed(int port) {
        Link link = new Link();
        link.delay(ONE_WAY);
        TcpProxy proxy = new TcpProxy(() -> port, from -> link);
        stops.push(proxy::close);
        return proxy.port();
    }

    /** Starts the standby {@code walreceiver} of a running PostgreSQL, and returns the primary's delayed port. */
    public int addStandby(Path home, int port) throws IOException {
        InstalledPostgres programs = new InstalledPostgres(home);
        Path standby = home.resolve("standby");
        int distant = delayed(port);
        programs.run(
                "pg_basebackup",
                "-h",
                LOOPBACK,
                "-p",
                Integer.toString(port),
                "-U",
                InstalledPostgres.USER,
                "-D",
                standby.toString(),
                "-R");
        programs.start(
                standby,
                FreePorts.take(),
                "primary_conninfo=postgresql://" + InstalledPostgres.USER + "@" + LOOPBACK + ":" + distant);
        stops.push(() -> programs.abort(standby));
        return distant;
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
