package io.rowlock.http;

import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/**
 * Decides who reads the whole metrics, whose labels have the names of topics, groups and users.
 *
 * @param required the value of {@link HttpSettings#METRICS_LOGIN}; null if it is unset
 */
record MetricsLogin(
        Guards guards, SourcePolicy sources, @Nullable Boolean required) {

    /**
     * Completes on the request's event loop, with whether the response may have names. Fails with an {@link HttpProblem} if the request is
     * not admitted. A scrape with a useless login fails, so that Prometheus reports it.
     */
    Future<Boolean> admit(RoutingContext context) {
        if (Boolean.FALSE.equals(required)) {
            return Future.succeededFuture(true);
        }
        boolean optional = required == null && !context.request().headers().contains(HttpHeaders.AUTHORIZATION);
        return Future.succeededFuture()
                .compose(any -> authorize(context))
                .map(true)
                .recover(failure -> optional && failure instanceof HttpProblem
                        ? Future.succeededFuture(false)
                        : Future.failedFuture(failure));
    }

    private Future<Void> authorize(RoutingContext context) {
        RequestSource source = RequestSource.of(context.request());
        Guards.forbid(sources.checkEncryption(source));
        BrokerGateway node = guards.gateway();
        if (required == null && !node.isSecured()) {
            return Future.succeededFuture();
        }
        return guards.logins()
                .identify(context, source, node)
                .compose(principal -> node.authorize(
                                new Caller(principal, source.client()),
                                AclOperation.DESCRIBE,
                                ResourceType.CLUSTER,
                                ResourceType.CLUSTER_NAME)
                        ? Future.succeededFuture()
                        : Future.failedFuture(new HttpProblem(
                                403, principal + " needs the Describe permission on the cluster to read metrics.")));
    }
}
