package io.rowlock.client;

import io.netty.channel.EventLoop;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.BrokerAddress;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.client.internal.producer.Sender;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.EventLoopScheduler;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * An application's way to one cluster, whose connections and knowledge its producers and consumers share. It works on the application's
 * Vert.x: on one event loop, and on worker threads where batches are compressed or opened. Connections are made when they are needed, so
 * that a cluster which cannot be reached fails nothing here. Thread-safe, never blocks.
 */
public final class RowlockClient {

    private static final System.Logger LOG = System.getLogger(RowlockClient.class.getName());

    /** The producers bound what they send themselves, by their buffers. */
    private static final int UNSENT_BYTES_MAX = 256 << 20;

    private static final int RESPONSE_BYTES_MAX = 100 << 20;
    private static final long RESPONSE_BUDGET_BYTES = 64 << 20;
    private static final int LOG_LINES_MAX = 20;
    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    private final ClientConfig config;
    private final ClientLoop loop;
    private final ConnectionPool connections;
    private final ClientMetadata cluster;

    private RowlockClient(ClientConfig config, ClientLoop loop, PeerNetwork network) {
        this.config = config;
        this.loop = loop;
        this.connections = new ConnectionPool(config, network, loop);
        this.cluster = new ClientMetadata(config, connections, loop);
    }

    /** A client on {@code vertx}, which outlives it. */
    public static RowlockClient create(Vertx vertx, ClientConfig config) {
        for (String server : config.bootstrapServers()) {
            if (BrokerAddress.hasSecureProtocolPrefix(server)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Client {0} connects to {1} without TLS or SASL: it supports only PLAINTEXT",
                        config.clientId(),
                        server);
            }
        }
        ContextInternal context = ((VertxInternal) vertx).createEventLoopContext();
        EventLoop eventLoop = context.nettyEventLoop();
        Clock clock = new SystemClock();
        ClientLoop loop = new ClientLoop(
                task -> context.runOnContext(any -> task.run()),
                task -> context.executeBlocking(() -> run(task), false),
                new EventLoopScheduler(eventLoop),
                clock,
                new SystemRandom());
        return new RowlockClient(
                config, loop, new TcpPeerNetwork(vertx, resources(clock), config.clientId(), config.inProcess()));
    }

    private static Object run(Runnable task) {
        task.run();
        return task;
    }

    private static ConnectionResources resources(Clock clock) {
        return new ConnectionResources(
                ConnectionLimits.defaults()
                        .withFrameBytesMax(RESPONSE_BYTES_MAX)
                        .withPendingWriteBytesMax(UNSENT_BYTES_MAX),
                new MemoryBudget(RESPONSE_BUDGET_BYTES),
                Buffers.pool(1),
                new BoundedLog(LOG, clock, LOG_LINES_MAX, LOG_LINES_PERIOD));
    }

    /** A producer of its own: what different ones send to a partition has no order among them. */
    public Producer producer(ProducerConfig producerConfig) {
        return new Producer(new Sender(producerConfig, config, cluster, loop));
    }

    /** See {@link #consumer(ConsumerConfig, Subscription, RebalanceListener)}. */
    public Consumer consumer(ConsumerConfig consumerConfig, Subscription subscription) {
        return consumer(consumerConfig, subscription, RebalanceListener.NONE);
    }

    /** A consumer of its own, which asks for nothing until its records are subscribed to. */
    public Consumer consumer(ConsumerConfig consumerConfig, Subscription subscription, RebalanceListener listener) {
        return new Consumer(consumerConfig, subscription, listener, config, cluster, loop);
    }

    public Admin admin() {
        return new Admin(config, cluster, loop);
    }

    /** Looks for the cluster until it is found, so that {@link #isConnected} tells something before there is anything to do. */
    public void connect() {
        loop.loop().execute(cluster::refresh);
    }

    /** Runs tasks where answers and callbacks come: one after the other, and none that takes its time. */
    public Executor eventLoop() {
        return loop.loop();
    }

    /** Whether a connection to any broker is open. */
    public boolean isConnected() {
        return connections.hasOpenConnection();
    }

    /** Closes the connections, once producers and consumers are closed. What they still have under way fails. */
    public Uni<Void> close() {
        return Uni.createFrom().completionStage(() -> {
            CompletableFuture<Void> closed = new CompletableFuture<>();
            loop.loop().execute(() -> {
                cluster.close();
                connections.close();
                closed.complete(null);
            });
            return closed;
        });
    }
}
