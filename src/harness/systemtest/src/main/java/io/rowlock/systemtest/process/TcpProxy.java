package io.rowlock.systemtest.process;

import io.rowlock.systemtest.process.Link.Way;
import io.rowlock.testkit.port.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy on 127.0.0.1 whose links can be cut, delayed and healed. While the target does not listen, the proxy does
 * not either, so connections are refused as the target would refuse them. It uses two threads per connection and is for
 * tests only.
 */
public final class TcpProxy implements AutoCloseable {
    private static final int CHUNK = 64 << 10;
    private static final int BACKLOG = 100;
    private static final int CONNECT_LIMIT_MS = 1_000;
    private static final long PAUSE_NANOS = 100_000_000;

    private final int port;
    private final IntSupplier target;
    private final IntFunction<Link> linkOf;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    /** Taken while connections are accepted: as long as a thread is in there, the kernel lets a closed server socket listen. */
    private final Semaphore accepting = new Semaphore(1);

    private @Nullable ServerSocket server;
    private volatile boolean closed;

    /** The forwarded bytes by the socket that they came from. Null unless they are captured. */
    private volatile @Nullable Map<Socket, ByteArrayOutputStream> captured;

    /**
     * @param target the destination port, looked up for each connection
     * @param linkOf the link that a connection uses, by the port from which it comes
     */
    public TcpProxy(IntSupplier target, IntFunction<Link> linkOf) {
        this(FreePorts.take(), target, linkOf);
    }

    /** Listens on a given port, for data that stores its address. */
    public TcpProxy(int port, IntSupplier target, IntFunction<Link> linkOf) {
        this.port = port;
        this.target = target;
        this.linkOf = linkOf;
        run("accept", this::serve);
    }

    /** Where to connect to. */
    public int port() {
        return port;
    }

    /** Whether a client has an open connection that leads to this port, which may be a former target. */
    public boolean hasConnectionTo(int targetPort) {
        return open.stream().anyMatch(socket -> socket.getPort() == targetPort);
    }

    /** Captures the forwarded bytes from now on, instead of those before. */
    public void startCapture() {
        captured = new ConcurrentHashMap<>();
    }

    /** Returns each direction of each connection, with one character for each byte. */
    public List<String> capture() {
        return Objects.requireNonNull(captured, "no capture was started").values().stream()
                .map(bytes -> bytes.toString(StandardCharsets.ISO_8859_1))
                .toList();
    }

    /** Breaks the open connections, and keeps listening. */
    public void disconnect() {
        open.forEach(this::end);
    }

    private static void run(String name, Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        while (!closed) {
            if (isTargetListening()) {
                accept(listen());
            } else {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** A paused process also listens, because its kernel accepts connections. */
    private boolean isTargetListening() {
        try (Socket probe = connect()) {
            return probe.isConnected();
        } catch (ConnectException refused) {
            return false;
        } catch (IOException tooMuchToDo) {
            return true;
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), target.getAsInt()), CONNECT_LIMIT_MS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private synchronized ServerSocket listen() {
        try {
            ServerSocket listening = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
            server = listening;
            if (closed) {
                listening.close();
            }
            return listening;
        } catch (IOException e) {
            throw new UncheckedIOException("the proxy cannot listen at port " + port, e);
        }
    }

    private void accept(ServerSocket listening) {
        accepting.acquireUninterruptibly();
        try {
            acceptUntilClosed(listening);
        } finally {
            accepting.release();
        }
    }

    private void acceptUntilClosed(ServerSocket listening) {
        while (!listening.isClosed()) {
            try {
                Socket from = listening.accept();
                open.add(from);
                run("connect", () -> connect(from));
            } catch (IOException e) {
                if (!listening.isClosed()) {
                    throw new UncheckedIOException("proxy at port " + port, e);
                }
            }
        }
    }

    /** Refuses connections until the target listens again. */
    private synchronized void refuse() {
        try {
            if (server != null) {
                server.close();
                accepting.acquireUninterruptibly();
                accepting.release();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the proxy", e);
        }
    }

    private void connect(Socket from) {
        Link link = linkOf.apply(from.getPort());
        link.awaitWhole();
        try {
            Socket to = connect();
            open.add(to);
            from.setTcpNoDelay(true);
            to.setTcpNoDelay(true);
            run("there", () -> pump(link, Way.REQUESTS, from, to));
            run("back", () -> pump(link, Way.ANSWERS, to, from));
        } catch (IOException e) {
            refuse();
            end(from);
        }
    }

    private void pump(Link link, Way way, Socket from, Socket to) {
        byte[] chunk = new byte[CHUNK];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                link.pass(way);
                Map<Socket, ByteArrayOutputStream> streams = captured;
                if (streams != null) {
                    streams.computeIfAbsent(from, any -> new ByteArrayOutputStream())
                            .write(chunk, 0, read);
                }
                out.write(chunk, 0, read);
            }
        } catch (IOException expected) {
            // One end broke the connection, so break it for the other end too.
        } finally {
            // A client that sees the close and reconnects immediately must already be refused.
            if (way == Way.ANSWERS && !closed && !isTargetListening()) {
                refuse();
            }
            link.awaitWhole(EnumSet.of(way));
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close a connection of the proxy", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        refuse();
        disconnect();
    }
}
