package io.rowlock.broker.security.api.token;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.broker.security.token.TokenRules;
import io.rowlock.broker.security.token.TokenRules.Result;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.CreateDelegationTokenRequest;
import io.rowlock.protocol.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.rowlock.protocol.message.CreateDelegationTokenResponse;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** CreateDelegationToken. A token for another user needs CreateTokens on that user. */
record CreateDelegationTokenHandler(TokenRequests requests, TokenRules rules)
        implements ApiHandler<CreateDelegationTokenRequest, CreateDelegationTokenResponse> {

    @Override
    public void handle(
            RequestContext context,
            CreateDelegationTokenRequest request,
            Consumer<CreateDelegationTokenResponse> reply) {
        Principal requester = context.principal();
        String name = request.ownerPrincipalName();
        Principal owner = name == null || name.isEmpty()
                ? requester
                : new Principal(Objects.requireNonNullElse(request.ownerPrincipalType(), ""), name);
        ErrorCode error = check(context, owner, request.renewers());
        if (error != ErrorCode.NONE) {
            reply.accept(response(context, owner, Result.rejected(error)));
            return;
        }
        DelegationToken token = rules.issue(
                owner.name(),
                requester.name(),
                request.renewers().stream()
                        .map(CreatableRenewers::principalName)
                        .toList(),
                request.maxLifetimeMs(),
                requests.nowMillis());
        requests.commit(context, entries -> TokenRules.add(entries, token))
                .thenAccept(result -> reply.accept(response(context, owner, result)));
    }

    private ErrorCode check(RequestContext context, Principal owner, List<CreatableRenewers> renewers) {
        ErrorCode error = requests.admit(context);
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (!owner.equals(context.principal()) && !mayActAs(context.access(), owner)) {
            return ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        }
        boolean allUsers = Stream.concat(
                        Stream.of(owner.type()), renewers.stream().map(CreatableRenewers::principalType))
                .allMatch(Principal.USER_TYPE::equals);
        return allUsers ? ErrorCode.NONE : ErrorCode.INVALID_PRINCIPAL_TYPE;
    }

    /** Unlike in Kafka, this needs an ACL. With {@code allow.everyone.if.no.acl.found}, anyone could otherwise become a super user. */
    private static boolean mayActAs(Access access, Principal owner) {
        return access.authorize(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString())
                && !access.isOpenByDefault(ResourceType.USER, owner.toString());
    }

    private CreateDelegationTokenResponse response(RequestContext context, Principal owner, Result result) {
        DelegationToken token = result.token();
        CreateDelegationTokenResponse response = new CreateDelegationTokenResponse()
                .setErrorCode(result.error().code())
                .setPrincipalType(owner.type())
                .setPrincipalName(owner.name())
                .setIssueTimestampMs(token == null ? TokenRequests.NO_TIME : token.issuedMillis())
                .setExpiryTimestampMs(token == null ? TokenRequests.NO_TIME : token.expiryMillis())
                .setMaxTimestampMs(token == null ? TokenRequests.NO_TIME : token.maxMillis());
        if (context.apiVersion() >= TokenRequests.FIRST_VERSION_WITH_REQUESTER) {
            response.setTokenRequesterPrincipalType(context.principal().type())
                    .setTokenRequesterPrincipalName(context.principal().name());
        }
        return token == null
                ? response
                : response.setTokenId(token.id()).setHmac(requests.key().hmac(token.id()));
    }
}
