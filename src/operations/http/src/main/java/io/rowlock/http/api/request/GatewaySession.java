package io.rowlock.http.api.request;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Deadline;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.NodeUnavailableException;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.ApiMessage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A session that sends requests through this node's gateway, in the name of an HTTP caller. */
final class GatewaySession extends AdminSession {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BEST_EFFORT_TIMEOUT = Duration.ofSeconds(2);

    private final RequestGateway gateway;
    private final Caller caller;
    private final boolean bestEffort;

    /** After a timeout, requests to the node fail at once until this deadline, so that their waits do not add up. */
    private final Map<Integer, Deadline> silent = new ConcurrentHashMap<>();

    /** @param bestEffort whether to wait only briefly for other nodes, without retries */
    GatewaySession(RequestGateway gateway, Caller caller, boolean bestEffort) {
        this(gateway, caller, bestEffort, bestEffort ? BEST_EFFORT_TIMEOUT : TIMEOUT);
    }

    GatewaySession(RequestGateway gateway, Caller caller, boolean bestEffort, Duration timeout) {
        super(timeout);
        this.gateway = gateway;
        this.caller = caller;
        this.bestEffort = bestEffort;
    }

    @Override
    public <R extends ApiMessage> CompletionStage<R> sendAsync(int node, ApiMessage request, Class<R> type) {
        Deadline retry = silent.get(node);
        if (retry != null && !retry.hasPassed()) {
            return CompletableFuture.failedFuture(new NodeUnavailableException(node, "it does not respond", null));
        }
        Duration limit = bestEffort && node == gateway.nodeId() ? TIMEOUT : timeout();
        return gateway.send(node, caller, request, AdminRequest.highestVersion(request))
                .thenApply(type::cast)
                .toCompletableFuture()
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> {
                    if (!(failure instanceof TimeoutException)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    silent.put(node, Deadline.after(limit));
                    return CompletableFuture.failedFuture(new NodeUnavailableException(
                            node, "it has not responded within " + limit.toSeconds() + " s", failure));
                });
    }

    @Override
    public <R extends ApiMessage> R sendToAny(ApiMessage request, Class<R> type) {
        return await(sendAsync(gateway.nodeId(), request, type), "handle the request");
    }

    @Override
    protected boolean mayRetry() {
        return !bestEffort;
    }

    @Override
    protected boolean allowsPartialResults() {
        return bestEffort;
    }
}
