package io.rowlock.node.cli.session;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientSecurity;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.network.ApiRange;
import io.rowlock.client.internal.network.BrokerAddress;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.CommandException.Reason;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.DescribeClusterRequest;
import io.rowlock.protocol.message.DescribeClusterResponse;
import io.rowlock.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Blocking requests to a cluster, for one thread. Requests stay on one node while it responds, so that they see their own changes. */
public final class Session implements AutoCloseable {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    /** The newest versions of these APIs address topics by id, or their oldest ones have other fields. */
    private static final List<ApiRange> RESTRICTED =
            List.of(ClientApi.METADATA, ClientApi.FIND_COORDINATOR, ClientApi.OFFSET_FETCH, ClientApi.OFFSET_COMMIT);

    private record Versions(ApiKey key, short minVersion, short maxVersion) implements ApiRange {}

    /** The cluster's id, and its nodes by id. */
    public record Cluster(String id, Map<Integer, Node> nodes) {}

    private final Vertx vertx;
    private final RowlockClient client;
    private final Duration timeout;

    /** The first address gets the next request. */
    private final Deque<BrokerAddress> addresses;

    private boolean hasResponded;

    Session(ClientConfig config, ClientSecurity security) {
        timeout = config.requestTimeout();
        addresses = new ArrayDeque<>(BrokerAddress.bootstrap(config));
        vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
        client = RowlockClient.create(vertx, config, security);
    }

    public RowlockClient client() {
        return client;
    }

    public Duration timeout() {
        return timeout;
    }

    /** Returns the value for a request's own timeout, which ends before the wait for its response does. */
    public int requestTimeoutMs() {
        return (int) (timeout.toMillis() * 3 / 4);
    }

    /** Describes the cluster, and remembers its nodes for the time when the current one fails. */
    public Cluster cluster() {
        return call(
                new DescribeClusterRequest().setIncludeFencedBrokers(true), DescribeClusterResponse.class, response -> {
                    Errors.check(response.errorCode(), response.errorMessage(), "describe the cluster");
                    Map<Integer, Node> nodes = new TreeMap<>();
                    for (DescribeClusterBroker broker : response.brokers()) {
                        BrokerAddress address = new BrokerAddress(broker.host(), broker.port());
                        nodes.put(
                                broker.brokerId(),
                                new Node(broker.brokerId(), address, broker.rack(), !broker.isFenced()));
                        if (!broker.isFenced() && !addresses.contains(address)) {
                            addresses.add(address);
                        }
                    }
                    return new Cluster(response.clusterId(), nodes);
                });
    }

    /** Sends a request to any node, and reads the response. Retries if either fails with {@link Reason#UNAVAILABLE}. */
    public <R extends ApiMessage, T> T call(ApiMessage request, Class<R> type, Function<R, T> reader) {
        return retrying(() -> reader.apply(sendToAny(request, type)));
    }

    /** Like {@link #call}, for a response that holds only errors. */
    public <R extends ApiMessage> void execute(ApiMessage request, Class<R> type, Consumer<R> check) {
        call(request, type, checking(check));
    }

    /** Returns a reader that only checks a response. */
    public static <R> Function<R, R> checking(Consumer<R> check) {
        return response -> {
            check.accept(response);
            return response;
        };
    }

    /** Repeats an operation that fails with {@link Reason#UNAVAILABLE}, until the timeout. A wrong address fails at once. */
    public <T> T retrying(Supplier<T> operation) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return operation.get();
            } catch (CommandException e) {
                if (e.reason() != Reason.UNAVAILABLE || !hasResponded || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            pause(RETRY_PAUSE);
        }
    }

    /** Tries each known address once. */
    public <R extends ApiMessage> R sendToAny(ApiMessage request, Class<R> type) {
        for (int left = addresses.size() - 1; ; left--) {
            try {
                return send(addresses.getFirst(), request, type);
            } catch (CommandException e) {
                if (e.reason() != Reason.UNAVAILABLE) {
                    throw e;
                }
                addresses.add(addresses.removeFirst());
                if (left == 0) {
                    String advice = ". Check --bootstrap-server, and that the TLS and SASL options match the listener.";
                    throw hasResponded ? e : new CommandException(e.reason(), e.getMessage() + advice, e);
                }
            }
        }
    }

    /** Sends a request once. */
    public <R extends ApiMessage> R send(BrokerAddress address, ApiMessage request, Class<R> type) {
        R response = await(sendAsync(address, request, type), "use the node at " + address);
        hasResponded = true;
        return response;
    }

    public <R extends ApiMessage> CompletionStage<R> sendAsync(
            BrokerAddress address, ApiMessage request, Class<R> type) {
        ApiKey key = Objects.requireNonNull(ApiKey.forId(request.apiKey()));
        ApiRange versions = RESTRICTED.stream()
                .filter(api -> api.key() == key)
                .findFirst()
                .orElse(new Versions(key, key.lowestVersion(), key.highestStableVersion()));
        return ApiAccess.get().send(client, address, versions, request, type);
    }

    /** @param action as for {@link Errors#check} */
    public static <T> T await(Uni<T> result, String action) {
        return await(result.subscribeAsCompletionStage(), action);
    }

    /** @param action as for {@link Errors#check} */
    public static <T> T await(CompletionStage<T> result, String action) {
        try {
            return result.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw Errors.of(Objects.requireNonNullElse(e.getCause(), e), action);
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    public static void pause(Duration duration) {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    @Override
    public void close() {
        await(client.close(), "close the connections");
        await(vertx.close().toCompletionStage(), "close the connections");
    }
}
