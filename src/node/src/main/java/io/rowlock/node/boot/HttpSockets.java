package io.rowlock.node.boot;

import io.netty.channel.Channel;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.rowlock.net.VertxInternals;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes the listening HTTP sockets before Quarkus stops its server. Vert.x gives up its event loops first, and logs a stack trace
 * for each health check that connects in between. It exposes a listening socket only as the parent of a connection.
 */
@Singleton
class HttpSockets {

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    private final Set<Channel> listening = ConcurrentHashMap.newKeySet();

    void register(@Observes Filters filters) {
        filters.register(this::remember, 1);
    }

    private void remember(RoutingContext context) {
        Channel socket = VertxInternals.listeningChannel(context.request().connection());
        if (socket != null) {
            listening.add(socket);
        }
        context.next();
    }

    /** Runs after the node has stopped, so health checks get responses until then. */
    void close(@Observes @Priority(ObserverMethod.DEFAULT_PRIORITY + 1) ShutdownEvent event) {
        listening.forEach(socket -> socket.close().awaitUninterruptibly(CLOSE_LIMIT.toMillis()));
    }
}
