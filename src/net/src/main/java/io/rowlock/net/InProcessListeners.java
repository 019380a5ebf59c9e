package io.rowlock.net;

import io.rowlock.net.server.TcpServer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The addresses at which this process listens, as far as classes of this class loader do: whoever connects from here to one of
 * them needs no socket. They are plaintext; a listener that is not has no place here. Thread-safe.
 */
public final class InProcessListeners {
    private static final Map<String, TcpServer> BY_ADDRESS = new ConcurrentHashMap<>();

    private InProcessListeners() {}

    public static void add(String host, int port, TcpServer server) {
        BY_ADDRESS.put(address(host, port), server);
    }

    /** Does nothing if another one has the address. */
    public static void remove(String host, int port, TcpServer server) {
        BY_ADDRESS.remove(address(host, port), server);
    }

    /** Who listens at an address by this very name; null if that is nobody here, or not known to be anybody. */
    public static @Nullable TcpServer at(String host, int port) {
        return BY_ADDRESS.get(address(host, port));
    }

    private static String address(String host, int port) {
        return (host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host) + ":" + port;
    }
}
