package io.rowlock.broker.api;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.Principal;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Derives the changes that a request made from its response.
 *
 * @param <Q> the request
 * @param <R> the response
 */
@FunctionalInterface
public interface ChangeAudit<Q extends ApiMessage, R extends ApiMessage> {

    /** Receives the attempted changes of one request. */
    @FunctionalInterface
    interface Attempts {
        /** @param change must contain no secret; evaluated only if the change may have happened */
        void add(short errorCode, Supplier<String> change);
    }

    void describe(Q request, R response, Attempts attempts);

    /** Wraps a handler, so that its changes reach the audit log. A change that timed out is written too, and is marked. */
    default ApiHandler<Q, R> around(ApiKey api, ApiHandler<Q, R> handler) {
        return (context, request, reply) -> {
            Consumer<String> log = of(context, api);
            handler.handle(context, request, response -> {
                describe(request, response, (error, change) -> {
                    if (error == ErrorCode.NONE.code()) {
                        log.accept(change.get());
                    } else if (error == ErrorCode.REQUEST_TIMED_OUT.code()) {
                        log.accept("unconfirmed: " + change.get());
                    }
                });
                reply.accept(response);
            });
        };
    }

    /** Returns a writer of audit lines for the request's client. Any thread can use it. */
    static Consumer<String> of(RequestContext context, ApiKey api) {
        Principal principal = context.principal();
        InetSocketAddress client = context.clientAddress();
        return change -> AuditLog.changed(principal, client, api.apiName(), change);
    }
}
