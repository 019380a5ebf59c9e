package io.rowlock.broker.security.api.token;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeDelegationTokenRequest;
import io.rowlock.protocol.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * DescribeDelegationToken. A client sees the tokens that involve it, and others with Describe on the token or DescribeTokens on
 * its owner. As in Kafka, the response has the HMACs.
 *
 * @param workers derives the HMACs, of which there may be thousands
 */
record DescribeDelegationTokenHandler(TokenRequests requests, Executor workers)
        implements ApiHandler<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse> {

    @Override
    public void handle(
            RequestContext context,
            DescribeDelegationTokenRequest request,
            Consumer<DescribeDelegationTokenResponse> reply) {
        ErrorCode error = requests.admit(context);
        if (error != ErrorCode.NONE) {
            reply.accept(new DescribeDelegationTokenResponse().setErrorCode(error.code()));
            return;
        }
        String user = context.principal().name();
        Access access = context.access();
        List<DelegationToken> visible = requests.tokens().stream()
                .filter(selection(request.owners()))
                .filter(token -> token.involves(user) || mayDescribe(access, token))
                .toList();
        boolean withRequester = context.apiVersion() >= TokenRequests.FIRST_VERSION_WITH_REQUESTER;
        workers.execute(() -> reply.accept(new DescribeDelegationTokenResponse()
                .setTokens(visible.stream()
                        .map(token -> describe(token, withRequester))
                        .toList())));
    }

    /** As in Kafka, the requested owners also select the tokens that they have requested or may renew. */
    private static Predicate<DelegationToken> selection(@Nullable List<DescribeDelegationTokenOwner> owners) {
        if (owners == null) {
            return token -> true;
        }
        Set<String> names = owners.stream()
                .filter(owner -> owner.principalType().equals(Principal.USER_TYPE))
                .map(DescribeDelegationTokenOwner::principalName)
                .collect(Collectors.toSet());
        return token -> names.contains(token.owner())
                || names.contains(token.requester())
                || token.renewers().stream().anyMatch(names::contains);
    }

    private static boolean mayDescribe(Access access, DelegationToken token) {
        String owner = Principal.user(token.owner()).toString();
        return isGranted(access, AclOperation.DESCRIBE_TOKENS, ResourceType.USER, owner)
                || isGranted(access, AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.id());
    }

    /** The HMAC logs in as the owner, so {@code allow.everyone.if.no.acl.found} does not reveal it. */
    private static boolean isGranted(Access access, AclOperation operation, ResourceType type, String name) {
        return access.permits(operation, type, name) && !access.isOpenByDefault(type, name);
    }

    private DescribedDelegationToken describe(DelegationToken token, boolean withRequester) {
        return new DescribedDelegationToken()
                .setPrincipalType(Principal.USER_TYPE)
                .setPrincipalName(token.owner())
                .setTokenRequesterPrincipalType(withRequester ? Principal.USER_TYPE : "")
                .setTokenRequesterPrincipalName(withRequester ? token.requester() : "")
                .setIssueTimestamp(token.issuedMillis())
                .setExpiryTimestamp(token.expiryMillis())
                .setMaxTimestamp(token.maxMillis())
                .setTokenId(token.id())
                .setHmac(requests.key().hmac(token.id()))
                .setRenewers(token.renewers().stream()
                        .map(name -> new DescribedDelegationTokenRenewer()
                                .setPrincipalType(Principal.USER_TYPE)
                                .setPrincipalName(name))
                        .toList());
    }
}
