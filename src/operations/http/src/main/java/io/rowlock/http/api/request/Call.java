package io.rowlock.http.api.request;

import io.rowlock.admin.Acls;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.CommandException.Reason;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.http.Callers;
import io.rowlock.http.Gateways;
import io.rowlock.http.HttpProblem;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One HTTP request, as a worker thread sees it. Its operations block. */
public final class Call {

    private final RequestGateway gateway;
    private final Caller caller;
    private final Parameters parameters;
    private final @Nullable Buffer body;
    private final @Nullable String lastEventId;
    private final AdminSession session;
    private final AdminSession bestEffort;
    private volatile boolean ended;

    Call(RoutingContext context, List<String> queryParameters) {
        gateway = Gateways.of(context);
        caller = Callers.of(context);
        parameters = new Parameters(context, queryParameters);
        body = context.body().buffer();
        lastEventId = context.request().getHeader("Last-Event-ID");
        session = new GatewaySession(gateway, caller, false);
        bestEffort = new GatewaySession(gateway, caller, true);
        context.addEndHandler(any -> ended = true);
    }

    public RequestGateway gateway() {
        return gateway;
    }

    public Caller caller() {
        return caller;
    }

    public Parameters parameters() {
        return parameters;
    }

    /** Returns a name in the path. */
    public String name(String parameter) {
        return parameters.requiredText(parameter);
    }

    <T extends Record> T body(Class<T> type) {
        return BodyBinder.bind(body == null ? new byte[0] : body.getBytes(), type);
    }

    public @Nullable String lastEventId() {
        return lastEventId;
    }

    /** Whether the client has left, or the response is complete. */
    public boolean hasEnded() {
        return ended;
    }

    /** Whether the user is over a quota. Long operations should then pause or end. */
    public boolean isThrottled() {
        return !gateway.throttleTime(caller).isZero();
    }

    void requireUnthrottled() {
        Duration time = gateway.throttleTime(caller);
        if (!time.isZero()) {
            long seconds = time.toSeconds() + 1;
            throw new HttpProblem(429, caller.principal() + " is over a quota: try again in " + seconds + " s.")
                    .with("error", ErrorCode.THROTTLING_QUOTA_EXCEEDED.name())
                    .retryAfter(seconds);
        }
    }

    /** Returns the session for requests that must succeed. It retries during a failover. */
    public AdminSession session() {
        return session;
    }

    /** Like {@link #session()}, for a request that the node may need longer for. */
    public AdminSession session(Duration timeout) {
        return new GatewaySession(gateway, caller, false, timeout);
    }

    /** Sends a request to this node that the call may stop waiting for. Its timeout does not affect the call's other requests. */
    public <R extends ApiMessage> CompletionStage<R> sendDetached(ApiMessage request, Class<R> type) {
        return new GatewaySession(gateway, caller, false).sendAsync(gateway.nodeId(), request, type);
    }

    /** Returns the session for results that a response can do without. */
    public AdminSession bestEffort() {
        return bestEffort;
    }

    /** Returns a detail, or null if it is unavailable, denied, or gone since it was listed. */
    public <T> @Nullable T detail(Function<AdminSession, T> query) {
        try {
            return query.apply(bestEffort);
        } catch (CommandException e) {
            if (e.reason() == Reason.UNAVAILABLE
                    || e.reason() == Reason.DENIED
                    || e.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    /** Fails if the topic does not exist, or the user may not read it. */
    public RecordScanner scanner(String topic, boolean committed) {
        RecordScanner scanner = new RecordScanner(session, bestEffort, topic, committed);
        require(AclOperation.READ, topic);
        return scanner;
    }

    public boolean mayDescribeCluster() {
        return gateway.isAllowed(caller, AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    public void requireDescribeCluster() {
        requireOnCluster(AclOperation.DESCRIBE, "Describe");
    }

    public void requireAlterCluster() {
        requireOnCluster(AclOperation.ALTER, "Alter");
    }

    private void requireOnCluster(AclOperation operation, String label) {
        if (!gateway.authorize(caller, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            throw AdminErrors.failure(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    caller.principal() + " needs " + label + " on the cluster.");
        }
    }

    public boolean may(AclOperation operation, String topic) {
        return gateway.isAllowed(caller, operation, ResourceType.TOPIC, topic);
    }

    public void require(AclOperation operation, String topic) {
        if (!gateway.authorize(caller, operation, ResourceType.TOPIC, topic)) {
            throw AdminErrors.failure(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    caller.principal() + " needs the right " + Acls.label(operation) + " on the topic " + topic + ".");
        }
    }
}
