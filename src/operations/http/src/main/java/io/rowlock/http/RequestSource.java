package io.rowlock.http;

import io.netty.util.NetUtil;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a request's sender that the guards check.
 *
 * @param client the other end of the socket, which no header can change; null if it has no IP address
 * @param ownAddress whether the client has the address that it has connected to
 * @param encrypted whether the connection uses TLS, which no header can change either
 * @param forwarded whether a header says that a proxy forwarded the request
 * @param host the {@code Host} header, with its port; null in HTTP/1.0
 * @param origin the {@code Origin} header, which browsers send
 */
record RequestSource(
        @Nullable InetSocketAddress client,
        boolean ownAddress,
        boolean encrypted,
        boolean forwarded,
        @Nullable String host,
        @Nullable String origin) {

    private static final List<String> FORWARDING_HEADERS =
            List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "Via");

    static RequestSource of(HttpServerRequest request) {
        HttpConnection connection = request.connection();
        InetSocketAddress client = address(connection.remoteAddress(true));
        InetSocketAddress server = address(connection.localAddress(true));
        return new RequestSource(
                client,
                client != null && server != null && client.getAddress().equals(server.getAddress()),
                connection.isSsl(),
                FORWARDING_HEADERS.stream().anyMatch(request.headers()::contains),
                host(request),
                request.getHeader(HttpHeaders.ORIGIN));
    }

    private static @Nullable InetSocketAddress address(@Nullable SocketAddress socket) {
        if (socket == null || socket.hostAddress() == null) {
            return null;
        }
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(socket.hostAddress());
        return address == null ? null : new InetSocketAddress(address, socket.port());
    }

    /** HTTP/2 has a pseudo-header instead. */
    private static @Nullable String host(HttpServerRequest request) {
        String header = request.getHeader(HttpHeaders.HOST);
        HostAndPort authority = header == null ? request.authority() : null;
        if (authority == null) {
            return header;
        }
        return authority.port() < 0 ? authority.host() : authority.host() + ":" + authority.port();
    }
}
