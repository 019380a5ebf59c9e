package io.rowlock.client;

import io.netty.channel.EventLoop;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.RetryPolicy;
import io.rowlock.client.internal.consumer.StartSpec;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.client.internal.producer.Sender;
import io.rowlock.client.internal.share.ShareConsumerLoop;
import io.rowlock.client.internal.transaction.TransactionManager;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.Buffers;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.EventLoopScheduler;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.VertxInternals;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.TimestampType;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the reactive client. Its producers, consumers and admin clients share the connections and metadata
 * of one cluster.
 *
 * <p>The client runs on one event loop of the application's Vert.x, and uses worker threads for compression and
 * decompression. It connects on demand, so creating a client succeeds even if the cluster is unreachable. Thread-safe
 * and non-blocking.
 */
public final class RowlockClient {

    private static final System.Logger LOG = System.getLogger(RowlockClient.class.getName());

    /** Generous, because each producer's buffer already limits what it sends. */
    private static final int UNSENT_BYTES_MAX = 256 << 20;

    private static final int RESPONSE_BYTES_MAX = 100 << 20;
    private static final long RESPONSE_BUDGET_BYTES = 64 << 20;
    private static final int LOG_LINES_MAX = 20;
    private static final Duration LOG_LINES_PERIOD = Duration.ofMinutes(1);

    static {
        ApiAccess.install(new Access());
    }

    private final ClientConfig config;
    private final ClientLoop loop;
    private final ConnectionPool connections;
    private final ClientMetadata cluster;

    private RowlockClient(ClientConfig config, ClientLoop loop, PeerNetwork network, @Nullable SaslConfig sasl) {
        this.config = config;
        this.loop = loop;
        this.connections = new ConnectionPool(config, network, sasl == null ? null : sasl.mechanism(), loop);
        this.cluster = new ClientMetadata(config, connections, loop);
    }

    /** Creates a client without TLS and SASL. Close the client before closing {@code vertx}. */
    public static RowlockClient create(Vertx vertx, ClientConfig config) {
        return create(vertx, config, ClientSecurity.plaintext());
    }

    /**
     * Creates a client. A rejected handshake or login fails its operations with an {@link AuthenticationException}.
     * Close the client before closing {@code vertx}.
     *
     * @throws IllegalArgumentException if the JVM does not support the TLS settings, or if an address has a prefix such as {@code SASL_SSL://} that {@code security} does not fulfil
     */
    public static RowlockClient create(Vertx vertx, ClientConfig config, ClientSecurity security) {
        TlsConfig tls = security.tls();
        config.bootstrapServers().forEach(server -> checkPrefix(server, security));
        ClientLoop loop = newLoop(vertx);
        TcpPeerNetwork tcp = new TcpPeerNetwork(vertx, resources(loop.clock()), config.clientId());
        return new RowlockClient(config, loop, tls == null ? tcp : tcp.withTls(tls.toClientTls()), security.sasl());
    }

    /** The prefix is a listener's name and selects nothing. A connection must not be weaker than it reads. */
    private static void checkPrefix(String server, ClientSecurity security) {
        if (BrokerAddress.hasSecureProtocolPrefix(server)) {
            String protocol = server.substring(0, server.indexOf(':')).strip().toUpperCase(Locale.ROOT);
            if ((protocol.endsWith("SSL") && security.tls() == null)
                    || (protocol.startsWith("SASL") && security.sasl() == null)) {
                throw new IllegalArgumentException(
                        "The address " + server.strip() + " names " + protocol + ", but the client would connect with "
                                + security.protocol() + ". Configure the security protocol " + protocol
                                + " (security.protocol or ClientSecurity), or remove the prefix");
            }
        }
    }

    static ClientLoop newLoop(Vertx vertx) {
        Context context = VertxInternals.newEventLoopContext(vertx);
        EventLoop eventLoop = VertxInternals.eventLoop(context);
        return new ClientLoop(
                task -> context.runOnContext(any -> task.run()),
                task -> context.executeBlocking(() -> run(task), false),
                new EventLoopScheduler(eventLoop),
                new SystemClock(),
                new SystemRandom(),
                eventLoop::inEventLoop);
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

    /** Creates a producer. Records from different producers have no guaranteed order within a partition. */
    public Producer producer(ProducerConfig producerConfig) {
        return new Producer(new Sender(producerConfig, config, cluster, loop));
    }

    /**
     * Creates a transactional producer. It sends no requests until it is used.
     *
     * @throws IllegalArgumentException unless {@code producerConfig} has {@link Acks#ALL}
     */
    public TransactionalProducer transactionalProducer(ProducerConfig producerConfig, TransactionConfig transactions) {
        return new TransactionalProducer(
                new TransactionManager(producerConfig, transactions, config, cluster, loop), loop);
    }

    /** Creates a consumer without a {@link RebalanceListener}. */
    public Consumer consumer(ConsumerConfig consumerConfig, Subscription subscription) {
        return consumer(consumerConfig, subscription, RebalanceListener.NONE);
    }

    /** Creates a consumer that uses the classic group protocol. */
    public Consumer consumer(ConsumerConfig consumerConfig, Subscription subscription, RebalanceListener listener) {
        return consumer(consumerConfig, subscription, listener, GroupProtocol.classic());
    }

    /** Creates a consumer. It sends no requests until its records are subscribed to. */
    public Consumer consumer(
            ConsumerConfig consumerConfig,
            Subscription subscription,
            RebalanceListener listener,
            GroupProtocol protocol) {
        return new Consumer(consumerConfig, subscription, listener, protocol, config, cluster, loop);
    }

    /**
     * Creates a consumer that reads topics as a queue. It joins its share group when its records are subscribed to. Missing topics are
     * created if the broker allows auto-creation.
     */
    public ShareConsumer shareConsumer(ShareConsumerConfig shareConfig, Collection<String> topics) {
        return new ShareConsumerLoop(
                shareConfig, (Subscription.Topics) Subscription.topics(topics), config, cluster, loop);
    }

    /**
     * Returns the node id of each partition's leader, or -1 where there is none, from the metadata that the producers use. Like a send,
     * it creates a missing topic if the broker allows that. Fails with a {@link TimedOutException} after {@code limit}.
     */
    public Uni<List<Integer>> partitionLeaders(String topic, Duration limit) {
        RetryPolicy retries = new RetryPolicy(config, loop);
        return Uni.createFrom()
                .completionStage(() -> loop.call(
                        () -> retries.retryWithin(limit, "looking up topic " + topic, () -> cachedLeaders(topic))));
    }

    private CompletionStage<List<Integer>> cachedLeaders(String name) {
        cluster.createIfMissing(name);
        TopicLeaders topic = cluster.topic(name);
        if (topic != null && !topic.partitions().isEmpty()) {
            return CompletableFuture.completedFuture(
                    topic.partitions().stream().map(TopicLeaders.Leader::nodeId).toList());
        }
        cluster.refresh();
        ErrorCode error = cluster.error(name);
        ClientException rejection = error != null && !error.isRetriable()
                ? new RefusedException(error, "topic " + name + ": " + error + ", " + error.defaultMessage())
                : cluster.authenticationFailure();
        return CompletableFuture.failedFuture(
                rejection != null
                        ? rejection
                        : new RetriableClientException(error == null ? "no broker responded" : error.toString(), null));
    }

    /** Creates an admin client. It needs no closing. */
    public Admin admin() {
        return new Admin(config, cluster, loop);
    }

    /**
     * Connects in the background and retries until it succeeds, so that {@link #isConnected} is meaningful for an idle
     * client.
     */
    public void connect() {
        loop.loop().execute(cluster::refresh);
    }

    /**
     * Returns the event loop on which results and callbacks run. It runs tasks one at a time, and they must not block.
     */
    public Executor eventLoop() {
        return loop.loop();
    }

    /** Returns whether a connection to any broker is open. */
    public boolean isConnected() {
        return connections.hasOpenConnection();
    }

    /** Closes all connections. Close producers and consumers first, because their pending operations fail. */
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

    private static final class Access extends ApiAccess {
        @Override
        public ClientException failure(String message, @Nullable Throwable cause) {
            return new ClientException(message, cause);
        }

        @Override
        public AuthenticationException authenticationFailed(String message, @Nullable Throwable cause) {
            return new AuthenticationException(message, cause);
        }

        @Override
        public RefusedException refused(ErrorCode error, String message) {
            return new RefusedException(error, message);
        }

        @Override
        public TimedOutException timedOut(String message, @Nullable Throwable cause) {
            return new TimedOutException(message, cause);
        }

        @Override
        public ProducerFencedException fenced(String message, Throwable cause) {
            return new ProducerFencedException(message, cause);
        }

        @Override
        public CommitUnknownException commitUnknown(String message, Throwable cause) {
            return new CommitUnknownException(message, cause);
        }

        @Override
        public CorruptRecordException corruptRecord(TopicPartition partition, long offset, String reason) {
            return new CorruptRecordException(partition, offset, reason);
        }

        @Override
        public NoOffsetException noOffset(Set<TopicPartition> partitions, String reason) {
            return new NoOffsetException(partitions, reason);
        }

        @Override
        public NotAssignedException notAssigned(Set<TopicPartition> partitions) {
            return new NotAssignedException(partitions);
        }

        @Override
        public IncomingRecord incomingRecord(
                TopicPartition partition,
                @Nullable UUID topicId,
                long offset,
                int leaderEpoch,
                long timestampMillis,
                TimestampType timestampType,
                byte @Nullable [] key,
                byte @Nullable [] value,
                List<RecordHeader> headers,
                int deliveryCount) {
            return new IncomingRecord(
                    partition,
                    topicId,
                    offset,
                    leaderEpoch,
                    timestampMillis,
                    timestampType,
                    key,
                    value,
                    headers,
                    deliveryCount);
        }

        @Override
        public StartSpec spec(StartOffset start) {
            return start.spec();
        }

        @Override
        public String protocolName(Assignor assignor) {
            return assignor.protocolName();
        }
    }
}
