package io.rowlock.testkit.port;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds TCP ports that are currently free. It avoids ephemeral ports, because one of thousands of outgoing connections
 * could take such a port before the server listens. A JVM reserves each port that it takes against the user's other
 * test JVMs, by locking one byte of a shared file until it exits.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    /** Where Linux begins to take ports for outgoing connections ({@code net.ipv4.ip_local_port_range}), with some distance. */
    private static final int BEYOND = 32_000;

    private static final int TRIES = 10_000;

    /** All ports chosen so far. Their owners may not be listening yet, or not at the moment. */
    private static final Set<Integer> CHOSEN = ConcurrentHashMap.newKeySet();

    private static final FileChannel RESERVATIONS = openReservations();

    private FreePorts() {}

    private static FileChannel openReservations() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "rowlock-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open " + file, e);
        }
    }

    /** One free port. */
    public static int take() {
        return take(1).get(0);
    }

    /** {@code count} different free ports, none of which this JVM has been given before. */
    public static List<Integer> take(int count) {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int tries = 0; held.size() < count; tries++) {
                int port = ThreadLocalRandom.current().nextInt(FIRST, BEYOND);
                ServerSocket socket = CHOSEN.add(port) ? hold(port) : null;
                if (socket != null) {
                    held.add(socket);
                } else if (tries == TRIES) {
                    throw new IllegalStateException("no free port between " + FIRST + " and " + BEYOND);
                }
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            held.forEach(FreePorts::release);
        }
    }

    /** Null if another JVM has reserved the port, or if it is in use on any address. */
    private static @Nullable ServerSocket hold(int port) {
        try {
            return RESERVATIONS.tryLock(port, 1, false) == null ? null : new ServerSocket(port, 1);
        } catch (BindException taken) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on port " + port, e);
        }
    }

    private static void release(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release port " + socket.getLocalPort(), e);
        }
    }
}
