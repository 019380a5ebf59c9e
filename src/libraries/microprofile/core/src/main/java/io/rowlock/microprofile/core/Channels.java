package io.rowlock.microprofile.core;

import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.MethodChannels;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.converter.PayloadConverter;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.health.HealthReport;
import io.vertx.core.Vertx;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** Creates the connector's channels, with signatures that have no relocated type. Thread-safe. */
@Singleton
public class Channels {

    private static final System.Logger LOG = System.getLogger(Channels.class.getName());

    private final Map<String, String> stopped = new ConcurrentHashMap<>();

    @Inject
    @Any
    RowlockConnector connector;

    @Inject
    PayloadConverter converter;

    @Inject
    PendingResults results;

    @Inject
    Server server;

    @Inject
    BeanManager beans;

    /** @throws IllegalArgumentException if an attribute is invalid */
    public Flow.Publisher<Delivery> incoming(Config servers) {
        Config config = ChannelConfig.of(ConnectorFactory.INCOMING_PREFIX, servers);
        String name = ChannelConfig.nameOf(config);
        ChannelSignatures signatures = new ChannelSignatures(beans);
        ServerRules.checkIncoming(config, signatures);
        ServerRules.checkGroups(config, beans);
        if (ServerRules.acknowledgesEarly(name, signatures)) {
            connector.earlyAcks().declare(name);
        }
        Type type = signatures.consumedTypes(name).stream()
                .map(Signatures::payload)
                .findFirst()
                .orElse(Object.class);
        Flow.Publisher<? extends Message<?>> channel = connector.getPublisher(config);
        Multi<? extends Message<?>> messages =
                Uni.createFrom().completionStage(server::started).onItem().transformToMulti(started -> channel);
        UnaryOperator<Message<?>> conversion = message -> converter.canConvert(message, type)
                ? Objects.requireNonNull(converter.convert(message, type))
                : message;
        // The methods subscribe first. Those who then subscribe to an injected broadcast channel may leave at any time.
        long lasting = ChannelConfig.isOn(config, "broadcast")
                ? signatures.incomingMethods(name).size()
                : Long.MAX_VALUE;
        AtomicLong subscribers = new AtomicLong();
        return subscriber -> {
            Consumer<String> onStop = subscribers.incrementAndGet() <= lasting
                    ? reason -> stop(name, reason)
                    : reason ->
                            LOG.log(System.Logger.Level.DEBUG, "A subscriber has left channel {0}: {1}", name, reason);
            IncomingStream.of(
                            messages,
                            new IncomingStream.Settings(
                                    TopicSelection.baseChannelName(name), conversion, server.workers(), onStop))
                    .subscribe(subscriber);
        };
    }

    private void stop(String channel, String reason) {
        if (!server.isStopping() && stopped.putIfAbsent(channel, reason) == null) {
            LOG.log(System.Logger.Level.WARNING, "Channel {0} delivers no more messages: {1}", channel, reason);
        }
    }

    /** A health report, with a text for each channel. */
    public record Health(boolean isUp, Map<String, String> channels) {}

    public Health readiness() {
        return health(connector::getReadiness, Map.of());
    }

    /** Also fails for a channel whose messages the server no longer takes. */
    public Health liveness() {
        return health(connector::getLiveness, stopped);
    }

    private Health health(Supplier<HealthReport> check, Map<String, String> stopped) {
        if (!server.isRunning()) {
            // The server reports the deployment itself. WildFly keeps the checks of a failed one, whose beans are gone.
            return new Health(true, Map.of());
        }
        HealthReport report = check.get();
        Map<String, String> texts = new TreeMap<>();
        report.getChannels()
                .forEach(channel -> texts.put(
                        channel.getChannel(),
                        channel.isOk() && stopped.containsKey(channel.getChannel())
                                ? stopped.get(channel.getChannel())
                                : Objects.requireNonNullElse(channel.getMessage(), "OK")));
        return new Health(report.isOk() && texts.keySet().stream().noneMatch(stopped::containsKey), texts);
    }

    /** @throws IllegalArgumentException if an attribute is invalid */
    @SuppressWarnings("unchecked")
    public Flow.Subscriber<Envelope> outgoing(Config servers) {
        Config config = ChannelConfig.of(ConnectorFactory.OUTGOING_PREFIX, servers);
        String name = ChannelConfig.nameOf(config);
        List<Method> methods = new ChannelSignatures(beans).outgoingMethods(name);
        ServerRules.checkSql(config, "outbox", methods);
        ServerRules.checkResults(name, methods);
        // A request calls a method that generates messages. It may block, and must not hold up the deployment.
        boolean isGenerated = methods.stream()
                .anyMatch(method -> MethodChannels.incoming(method).isEmpty());
        Executor requests = task -> {
            if (isGenerated || Vertx.currentContext() != null) {
                var unused = server.started().thenRunAsync(task, server.workers());
            } else {
                task.run();
            }
        };
        results.addChannel(name);
        return new OutgoingStream(
                connector.earlyAcks().watchSubscriber(name, (Flow.Subscriber<Message<?>>)
                        connector.getSubscriber(config)),
                payload -> results.take(name, payload),
                server.workers(),
                requests);
    }

    public static boolean isOutbox(String channel) {
        return ChannelConfig.isOutbox(channel);
    }

    /** Writes a message in the calling thread's transaction. */
    public void writeToOutbox(String channel, Envelope envelope) {
        Objects.requireNonNull(connector.sqlMethods().outbox(channel), () -> "Channel " + channel + " has not started")
                .accept(OutgoingStream.message(envelope, envelope.origin()));
    }
}
