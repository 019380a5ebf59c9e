package io.rowlock.admin;

import io.rowlock.protocol.message.CreateDelegationTokenRequest;
import io.rowlock.protocol.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.rowlock.protocol.message.CreateDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenRequest;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.rowlock.protocol.message.ExpireDelegationTokenRequest;
import io.rowlock.protocol.message.ExpireDelegationTokenResponse;
import io.rowlock.protocol.message.RenewDelegationTokenRequest;
import io.rowlock.protocol.message.RenewDelegationTokenResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests about delegation tokens. A duration of -1 stands for the cluster's default. */
public final class DelegationTokens {

    public static final long DEFAULT_DURATION = -1;

    private static final String USER = "User";

    private DelegationTokens() {}

    /** @param owner a user's name, or null for the caller */
    public static CreateDelegationTokenResponse create(
            AdminSession session, @Nullable String owner, List<String> renewers, long lifetimeMs) {
        CreateDelegationTokenRequest request = new CreateDelegationTokenRequest()
                .setOwnerPrincipalType(owner == null ? null : USER)
                .setOwnerPrincipalName(owner == null ? null : name(owner))
                .setMaxLifetimeMs(lifetimeMs)
                .setRenewers(renewers.stream()
                        .map(each ->
                                new CreatableRenewers().setPrincipalType(USER).setPrincipalName(name(each)))
                        .toList());
        return session.call(request, CreateDelegationTokenResponse.class, response -> {
            AdminErrors.check(response.errorCode(), null, "create a token");
            return response;
        });
    }

    private static String name(String user) {
        return user.replaceFirst("^" + USER + ":", "");
    }

    /** Returns the tokens that the caller may describe. */
    public static List<DescribedDelegationToken> list(AdminSession session) {
        return session.call(
                new DescribeDelegationTokenRequest().setOwners(null),
                DescribeDelegationTokenResponse.class,
                response -> {
                    AdminErrors.check(response.errorCode(), null, "list the tokens");
                    return response.tokens();
                });
    }

    public static DescribedDelegationToken find(AdminSession session, String id) {
        return list(session).stream()
                .filter(token -> token.tokenId().equals(id))
                .findFirst()
                .orElseThrow(() -> CommandException.failed(
                        "There is no token " + id + " that you may describe. See rowlock token list."));
    }

    /** Returns the new expiry, in milliseconds since 1970. */
    public static long renew(AdminSession session, DescribedDelegationToken token, long periodMs) {
        RenewDelegationTokenRequest request =
                new RenewDelegationTokenRequest().setHmac(token.hmac()).setRenewPeriodMs(periodMs);
        return session.call(request, RenewDelegationTokenResponse.class, response -> {
            AdminErrors.check(response.errorCode(), null, "renew the token " + token.tokenId());
            return response.expiryTimestampMs();
        });
    }

    public static void delete(AdminSession session, DescribedDelegationToken token) {
        session.execute(
                new ExpireDelegationTokenRequest().setHmac(token.hmac()).setExpiryTimePeriodMs(-1),
                ExpireDelegationTokenResponse.class,
                response -> AdminErrors.check(response.errorCode(), null, "delete the token " + token.tokenId()));
    }
}
