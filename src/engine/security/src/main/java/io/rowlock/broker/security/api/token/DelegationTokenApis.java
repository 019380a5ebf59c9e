package io.rowlock.broker.security.api.token;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.security.token.TokenRules;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.message.CreateDelegationTokenRequest;
import io.rowlock.protocol.message.CreateDelegationTokenResponse;
import io.rowlock.protocol.message.ExpireDelegationTokenRequest;
import io.rowlock.protocol.message.ExpireDelegationTokenResponse;
import io.rowlock.protocol.message.RenewDelegationTokenRequest;
import io.rowlock.protocol.message.RenewDelegationTokenResponse;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Registers the APIs of delegation tokens. Their handlers check the rights, which depend on the stored token. */
public final class DelegationTokenApis {

    private final TokenRequests requests;
    private final TokenRules rules;
    private final Executor workers;

    public DelegationTokenApis(TokenRequests requests, TokenRules rules, Executor workers) {
        this.requests = requests;
        this.rules = rules;
        this.workers = workers;
    }

    public void register(ApiTable.Builder apis) {
        serve(
                apis,
                ApiKey.CREATE_DELEGATION_TOKEN,
                DelegationTokenApis::auditCreate,
                new CreateDelegationTokenHandler(requests, rules));
        serve(apis, ApiKey.RENEW_DELEGATION_TOKEN, this::auditRenew, this::renew);
        serve(apis, ApiKey.EXPIRE_DELEGATION_TOKEN, this::auditExpire, this::expire);
        apis.serve(
                ApiKey.DESCRIBE_DELEGATION_TOKEN,
                AuthorizationRule.inHandler(),
                new DescribeDelegationTokenHandler(requests, workers),
                ListenerKind.CLIENT);
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void serve(
            ApiTable.Builder apis, ApiKey key, ChangeAudit<Q, R> audit, ApiHandler<Q, R> handler) {
        apis.serve(key, AuthorizationRule.inHandler(), audit.around(key, handler), ListenerKind.CLIENT);
    }

    private void renew(
            RequestContext context, RenewDelegationTokenRequest request, Consumer<RenewDelegationTokenResponse> reply) {
        requests.change(
                        context,
                        request.hmac(),
                        (entries, id, user, now) -> rules.renew(entries, id, user, request.renewPeriodMs(), now))
                .thenAccept(result -> reply.accept(new RenewDelegationTokenResponse()
                        .setErrorCode(result.error().code())
                        .setExpiryTimestampMs(TokenRequests.expiryOf(result))));
    }

    private void expire(
            RequestContext context,
            ExpireDelegationTokenRequest request,
            Consumer<ExpireDelegationTokenResponse> reply) {
        long period = request.expiryTimePeriodMs();
        // A super user can revoke the token of a user who cannot or will not do so.
        TokenRequests.Change change = period < 0 && context.access() == Access.UNRESTRICTED
                ? (entries, id, user, now) -> TokenRules.revoke(entries, id, now)
                : (entries, id, user, now) -> TokenRules.expire(entries, id, user, period, now);
        requests.change(context, request.hmac(), change)
                .thenAccept(result -> reply.accept(new ExpireDelegationTokenResponse()
                        .setErrorCode(result.error().code())
                        .setExpiryTimestampMs(TokenRequests.expiryOf(result))));
    }

    private static void auditCreate(
            CreateDelegationTokenRequest request,
            CreateDelegationTokenResponse response,
            ChangeAudit.Attempts attempts) {
        attempts.add(
                response.errorCode(),
                () -> ("create delegation token " + response.tokenId()).strip() + " for "
                        + Principal.user(response.principalName()) + until(response.expiryTimestampMs()));
    }

    private void auditRenew(
            RenewDelegationTokenRequest request, RenewDelegationTokenResponse response, ChangeAudit.Attempts attempts) {
        attempts.add(
                response.errorCode(),
                () -> "renew delegation token " + requests.key().idOf(request.hmac())
                        + until(response.expiryTimestampMs()));
    }

    private void auditExpire(
            ExpireDelegationTokenRequest request,
            ExpireDelegationTokenResponse response,
            ChangeAudit.Attempts attempts) {
        attempts.add(
                response.errorCode(),
                () -> "expire delegation token " + requests.key().idOf(request.hmac())
                        + until(response.expiryTimestampMs()));
    }

    private static String until(long expiryMillis) {
        return expiryMillis <= 0 ? "" : ", valid until " + Instant.ofEpochMilli(expiryMillis);
    }
}
