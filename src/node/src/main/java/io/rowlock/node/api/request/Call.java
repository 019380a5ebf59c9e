package io.rowlock.node.api.request;

import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.broker.security.acl.AclOperation;
import io.rowlock.broker.security.acl.ResourceType;
import io.rowlock.node.admin.Acls;
import io.rowlock.node.admin.CommandException;
import io.rowlock.node.admin.CommandException.Reason;
import io.rowlock.node.admin.Errors;
import io.rowlock.node.admin.Session;
import io.rowlock.node.http.Callers;
import io.rowlock.node.http.Gateways;
import io.rowlock.node.http.HttpProblem;
import io.rowlock.protocol.ErrorCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One HTTP request, as a worker thread sees it. Its operations block. */
public final class Call {

    private final RequestGateway gateway;
    private final Caller caller;
    private final Parameters parameters;
    private final @Nullable Buffer body;
    private final @Nullable String lastEventId;
    private final Session session;
    private final Session bestEffort;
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

    /** @param fields all fields that the body may have */
    public Fields body(String... fields) {
        return Fields.parse(body == null ? new byte[0] : body.getBytes(), fields);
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
    public Session session() {
        return session;
    }

    /** Returns the session for results that a response can do without. */
    public Session bestEffort() {
        return bestEffort;
    }

    /** Returns a detail, or null if it is unavailable, denied, or gone since it was listed. */
    public <T> @Nullable T detail(Function<Session, T> query) {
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

    public boolean mayDescribeCluster() {
        return gateway.isAllowed(caller, AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    public void requireDescribeCluster() {
        if (!gateway.authorize(caller, AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            throw Errors.failure(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED, caller.principal() + " needs Describe on the cluster.");
        }
    }

    public boolean may(AclOperation operation, String topic) {
        return gateway.isAllowed(caller, operation, ResourceType.TOPIC, topic);
    }

    public void require(AclOperation operation, String topic) {
        if (!gateway.authorize(caller, operation, ResourceType.TOPIC, topic)) {
            throw Errors.failure(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    caller.principal() + " needs the right " + Acls.label(operation) + " on the topic " + topic + ".");
        }
    }
}
