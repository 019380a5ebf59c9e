package io.rowlock.client.internal.network;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one broker, made when it is first needed and again after it broke, with growing pauses while it cannot be
 * made. Confined.
 */
public final class BrokerConnection {

    /** The first that tells the name of the client's software; later ones add nothing that is needed here. */
    private static final short API_VERSIONS_VERSION = 3;

    private static final String SOFTWARE_NAME = "rowlock-client";
    private static final String SOFTWARE_VERSION = "0.1";

    /** An open connection, whose versions are known. */
    private record Open(PeerConnection connection, BrokerApiVersions versions) {}

    private final BrokerAddress address;
    private final ClientConfig config;
    private final PeerNetwork network;
    private final ClientLoop loop;
    private final Backoff backoff;
    private final AtomicInteger openCount;
    private final Set<BrokerAddress> failing;
    private final OutageLog outages;
    private final Runnable onDisconnect;
    private @Nullable CompletableFuture<Open> open;
    private int failures;
    private boolean closed;

    /**
     * @param openCount is one more while this connection is open
     * @param failing has its address from when it broke, or could not be made, until one to there is open
     * @param lost run when it was open and broke
     */
    BrokerConnection(
            BrokerAddress address,
            ClientConfig config,
            PeerNetwork network,
            ClientLoop loop,
            AtomicInteger openCount,
            Set<BrokerAddress> failing,
            OutageLog outages,
            Runnable lost) {
        this.address = address;
        this.config = config;
        this.network = network;
        this.loop = loop;
        this.openCount = openCount;
        this.failing = failing;
        this.outages = outages;
        this.onDisconnect = lost;
        this.backoff = new Backoff(config.reconnectBackoff(), config.reconnectBackoffMax());
    }

    /** Whether this or another connection to the broker broke or could not be made, and none was opened since. */
    public boolean isFailing() {
        return failing.contains(address);
    }

    /** Finds out whether it is failing still; nobody waits for that. */
    public void probe() {
        ClientLoop.whenDone(ensureOpen(), (broker, failure) -> {
            if (failure == null) {
                failing.remove(address);
            }
        });
    }

    /**
     * Sends a request in the newest version that both ends have. The outcome comes on the loop. A failure that is no {@link
     * ClientException} says nothing of what the broker did.
     *
     * @param limit for the answer; when it is over the connection is closed
     */
    public <R extends ApiMessage> CompletionStage<R> send(
            ClientApi api, ApiMessage request, Class<R> type, Duration limit) {
        return ensureOpen().thenCompose(broker -> {
            short version = broker.versions().latestUsableVersion(api);
            return loop.onLoop(broker.connection().send(api.key(), version, request, limit))
                    .thenApply(type::cast);
        });
    }

    private CompletionStage<Open> ensureOpen() {
        CompletableFuture<Open> known = open;
        if (known != null) {
            return known;
        }
        CompletableFuture<Open> next = new CompletableFuture<>();
        open = next;
        loop.schedule(backoff.pause(failures, loop.random()), () -> connect(next));
        return next;
    }

    private void connect(CompletableFuture<Open> next) {
        if (closed) {
            next.completeExceptionally(new BrokerGoneException(address));
            return;
        }
        outages.connecting();
        CompletionStage<Open> attempt = loop.onLoop(
                        network.connect(address.host(), address.port(), config.connectTimeout()))
                .thenCompose(this::negotiateVersions);
        ClientLoop.whenDone(attempt, (opened, failure) -> {
            if (failure != null) {
                failures++;
                failing.add(address);
                outages.failed(failure, failing.containsAll(config.bootstrap()));
                open = null;
                next.completeExceptionally(failure);
            } else {
                failures = 0;
                failing.remove(address);
                trackUntilClosed(opened, next);
                outages.connected(address);
                next.complete(opened);
            }
        });
    }

    private CompletionStage<Open> negotiateVersions(PeerConnection connection) {
        if (closed) {
            connection.close();
        }
        ApiVersionsRequest request = new ApiVersionsRequest()
                .setClientSoftwareName(SOFTWARE_NAME)
                .setClientSoftwareVersion(SOFTWARE_VERSION);
        return loop.onLoop(connection.send(ApiKey.API_VERSIONS, API_VERSIONS_VERSION, request, config.requestTimeout()))
                .thenApply(answer -> {
                    ApiVersionsResponse versions = (ApiVersionsResponse) answer;
                    if (versions.errorCode() != ErrorCode.NONE.code()) {
                        connection.close();
                        throw new ClientException(
                                address + " refused the client: " + ErrorCode.forCode(versions.errorCode()));
                    }
                    return new Open(connection, new BrokerApiVersions(address, versions));
                });
    }

    private void trackUntilClosed(Open opened, CompletableFuture<Open> as) {
        openCount.incrementAndGet();
        loop.onLoop(opened.connection().closed()).thenRun(() -> {
            openCount.decrementAndGet();
            if (open == as) {
                open = null;
            }
            if (!closed) {
                failing.add(address);
                onDisconnect.run();
            }
        });
    }

    void close() {
        closed = true;
        CompletionStage<Open> known = open;
        if (known != null) {
            known.thenAccept(opened -> opened.connection().close());
        }
    }
}
