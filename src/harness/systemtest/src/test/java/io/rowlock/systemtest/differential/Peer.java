package io.rowlock.systemtest.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * One of the two brokers, with a connection for each actor. A response is a tree as {@link MessageCodec} makes it. Used
 * by one thread.
 */
final class Peer implements AutoCloseable {
    /** The actors that log in under their own name on a secured broker. */
    static final List<String> USERS = List.of("a", "b");

    static final String PASSWORD = "secret";

    private static final int PATIENCE_MS = 15_000;
    private static final Map<String, Object> CLOSED = Map.of("connection", "closed");
    private static final Map<String, Object> SILENT = Map.of("connection", "silent");
    private static final Map<String, Object> UNANSWERED = Map.of("connection", "open, no answer");

    private final int port;
    private final @Nullable Integer saslPort;
    private final Map<String, Line> lines = new HashMap<>();
    private Bindings bindings = new Bindings("");
    private int correlationId;

    /** @param saslPort where {@link #USERS} log in, or null if all actors use {@code port} */
    Peer(int port, @Nullable Integer saslPort) {
        this.port = port;
        this.saslPort = saslPort;
    }

    /** Discards the values learned in the last run. */
    void begin(String prefix) {
        lines.values().forEach(Line::close);
        lines.clear();
        bindings = new Bindings(prefix);
    }

    Bindings bindings() {
        return bindings;
    }

    /** Writes a request without waiting for its response, which {@link #receive} gives. */
    void send(Request request) {
        Line line = lines.computeIfAbsent(request.actor(), this::connect);
        line.send(MessageCodec.request(request, correlationId++, bindings::resolve));
        if (expectsNothing(request)) {
            Request probe = new Request(ApiKeys.API_VERSIONS, (short) 0, request.actor(), "", false, Map.of());
            line.send(MessageCodec.request(probe, correlationId++, bindings::resolve));
        }
    }

    private Line connect(String actor) {
        if (saslPort == null || !USERS.contains(actor)) {
            return new Line(port);
        }
        Line line = new Line(saslPort);
        byte[] token = ("\0" + actor + "\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        for (Request step : List.of(
                new Request(ApiKeys.SASL_HANDSHAKE, (short) 1, actor, "", false, Map.of("mechanism", "PLAIN")),
                new Request(ApiKeys.SASL_AUTHENTICATE, (short) 2, actor, "", false, Map.of("auth_bytes", token)))) {
            line.send(MessageCodec.request(step, correlationId++, bindings::resolve));
            try {
                ByteBuffer frame = Objects.requireNonNull(line.receive(), "the connection closed during the login");
                assertThat(MessageCodec.response(step.api(), step.version(), frame))
                        .containsEntry("error_code", (short) 0);
            } catch (SocketTimeoutException e) {
                throw new UncheckedIOException("cannot log in as " + actor, e);
            }
        }
        return line;
    }

    /** Whether there is something to {@link #receive} at once. */
    boolean hasAnswered(Request request) {
        Line line = lines.get(request.actor());
        return line == null || line.isReadable();
    }

    /** Returns the response to this actor's oldest pending request, and learns its values. */
    Map<String, Object> receive(Request request) {
        Line line = lines.get(request.actor());
        if (line == null) {
            return CLOSED;
        }
        try {
            ByteBuffer frame = line.receive();
            if (frame == null) {
                drop(request.actor());
                bindings.forgetSessions(request.actor());
                return CLOSED;
            }
            if (expectsNothing(request)) {
                return UNANSWERED;
            }
            Map<String, Object> answer = MessageCodec.response(request.api(), request.version(), frame);
            bindings.learn(request, answer);
            return answer;
        } catch (SocketTimeoutException e) {
            drop(request.actor());
            return SILENT;
        }
    }

    /** Sends a request and returns its response. */
    Map<String, Object> exchange(Request request) {
        send(request);
        return receive(request);
    }

    private void drop(String actor) {
        Line line = lines.remove(actor);
        if (line != null) {
            line.close();
        }
    }

    private static boolean expectsNothing(Request request) {
        return request.api() == ApiKeys.PRODUCE
                && request.body().get("acks") instanceof Number acks
                && acks.intValue() == 0;
    }

    @Override
    public void close() {
        lines.values().forEach(Line::close);
    }

    /** One connection. */
    private static final class Line implements AutoCloseable {
        private final Socket socket;
        private final DataInputStream in;

        Line(int port) {
            try {
                socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(PATIENCE_MS);
                in = new DataInputStream(socket.getInputStream());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot connect", e);
            }
        }

        /** The next read detects that the other end has closed the connection. */
        void send(byte[] body) {
            ByteBuffer frame =
                    ByteBuffer.allocate(4 + body.length).putInt(body.length).put(body);
            try {
                socket.getOutputStream().write(frame.array());
            } catch (SocketException e) {
                return;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot send", e);
            }
        }

        boolean isReadable() {
            try {
                return in.available() > 0;
            } catch (IOException e) {
                return true;
            }
        }

        @Nullable
        ByteBuffer receive() throws SocketTimeoutException {
            try {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                return ByteBuffer.wrap(frame);
            } catch (SocketTimeoutException e) {
                throw e;
            } catch (EOFException | SocketException e) {
                return null;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot receive", e);
            }
        }

        @Override
        public void close() {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot close", e);
            }
        }
    }
}
