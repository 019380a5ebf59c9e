package io.rowlock.broker.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.config.security.DelegationTokenSettings;
import io.rowlock.protocol.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that change delegation tokens, for {@code MetadataStore.updateEntries}. The caller has checked the ACLs. */
public final class TokenRules {

    static final int MAX_TOKENS = 10_000;
    static final int MAX_TOKENS_PER_OWNER = 2_000;
    static final int MAX_RENEWERS = 10;
    static final int MAX_NAME_BYTES = 255;

    /**
     * @param token after the change; null if the change is rejected
     * @param reason explains an error whose code does not name the cause
     */
    public record Result(
            ErrorCode error,
            @Nullable DelegationToken token,
            @Nullable String reason) {

        static Result of(DelegationToken token) {
            return new Result(ErrorCode.NONE, token, null);
        }

        public static Result rejected(ErrorCode error) {
            return new Result(error, null, null);
        }

        static Result rejected(ErrorCode error, String reason) {
            return new Result(error, null, reason);
        }
    }

    private final DelegationTokenSettings settings;

    public TokenRules(DelegationTokenSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns a new token with its lifetime, not stored yet.
     *
     * @param lifetimeMillis 0 or less for the longest that is allowed
     */
    public DelegationToken issue(
            String owner, String requester, List<String> renewers, long lifetimeMillis, long nowMillis) {
        long max = later(nowMillis, limited(lifetimeMillis, settings.maxLifetimeMillis()));
        return new DelegationToken(TokenKey.newId(), owner, requester, renewers, nowMillis, max, max)
                .expiringAt(later(nowMillis, settings.expiryTimeMillis()));
    }

    /** Stores a token from {@link #issue}. At a limit, it first removes the expired tokens. */
    public static Result add(EntryEditor entries, DelegationToken token) {
        if (token.renewers().size() > MAX_RENEWERS) {
            return Result.rejected(
                    ErrorCode.INVALID_REQUEST,
                    "a token can have " + MAX_RENEWERS + " renewers, not "
                            + token.renewers().size());
        }
        if (!Stream.concat(Stream.of(token.owner(), token.requester()), token.renewers().stream())
                .allMatch(TokenRules::isValidName)) {
            return Result.rejected(
                    ErrorCode.INVALID_REQUEST,
                    "each user of a token needs a name of at most " + MAX_NAME_BYTES + " bytes without NUL");
        }
        if (reachedLimit(entries, token.owner()) != null) {
            removeExpired(entries, token.issuedMillis());
        }
        String limit = reachedLimit(entries, token.owner());
        return limit == null
                ? put(entries, token)
                : Result.rejected(ErrorCode.POLICY_VIOLATION, limit + ". Expire those that are no longer used");
    }

    private static boolean isValidName(String name) {
        return name.indexOf(0) < 0 && name.getBytes(UTF_8).length <= MAX_NAME_BYTES;
    }

    private static @Nullable String reachedLimit(EntryEditor entries, String owner) {
        Collection<DelegationToken> all = entries.get(DelegationTokens.KIND).all();
        if (all.stream().filter(token -> token.owner().equals(owner)).count() >= MAX_TOKENS_PER_OWNER) {
            return "the owner already has " + MAX_TOKENS_PER_OWNER + " tokens";
        }
        return all.size() >= MAX_TOKENS ? "the cluster already has " + MAX_TOKENS + " tokens" : null;
    }

    /** @param periodMillis 0 or less for the longest that is allowed */
    public Result renew(EntryEditor entries, String id, String user, long periodMillis, long nowMillis) {
        DelegationToken token = entries.get(DelegationTokens.KIND).find(id);
        if (token == null) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
        } else if (token.isExpired(nowMillis)) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_EXPIRED);
        } else if (!token.isRenewableBy(user)) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
        }
        return put(entries, token.expiringAt(later(nowMillis, limited(periodMillis, settings.expiryTimeMillis()))));
    }

    /**
     * Sets a token's remaining time. As in Kafka, that may also extend it, up to its maximum time.
     *
     * @param periodMillis negative to remove the token
     */
    public static Result expire(EntryEditor entries, String id, String user, long periodMillis, long nowMillis) {
        DelegationToken token = entries.get(DelegationTokens.KIND).find(id);
        if (token == null) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
        } else if (!token.isRenewableBy(user)) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
        } else if (periodMillis < 0) {
            return revoke(entries, id, nowMillis);
        } else if (token.isExpired(nowMillis)) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_EXPIRED);
        }
        return put(entries, token.expiringAt(later(nowMillis, periodMillis)));
    }

    /** Removes a token without checking its owner. */
    public static Result revoke(EntryEditor entries, String id, long nowMillis) {
        DelegationToken token = entries.get(DelegationTokens.KIND).find(id);
        if (token == null) {
            return Result.rejected(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
        }
        entries.update(DelegationTokens.KIND, Map.of(), Set.of(List.of(id)));
        return Result.of(token.expiringAt(nowMillis));
    }

    /** Returns the number of removed tokens. */
    static int removeExpired(EntryEditor entries, long nowMillis) {
        return remove(entries, token -> token.isExpired(nowMillis));
    }

    /** Removes the tokens that deleted users own, have requested or may renew. They could read those HMACs, and still log in. */
    public static void removeOfUsers(EntryEditor entries, Set<String> users) {
        if (!users.isEmpty()) {
            remove(entries, token -> users.stream().anyMatch(token::involves));
        }
    }

    private static int remove(EntryEditor entries, Predicate<DelegationToken> selected) {
        Set<List<String>> keys = entries.get(DelegationTokens.KIND).all().stream()
                .filter(selected)
                .map(token -> List.of(token.id()))
                .collect(Collectors.toSet());
        entries.update(DelegationTokens.KIND, Map.of(), keys);
        return keys.size();
    }

    private static Result put(EntryEditor entries, DelegationToken token) {
        entries.update(DelegationTokens.KIND, Map.of(List.of(token.id()), token.encode()), Set.of());
        return Result.of(token);
    }

    private static long limited(long requested, long limit) {
        return requested > 0 ? Math.min(requested, limit) : limit;
    }

    private static long later(long nowMillis, long periodMillis) {
        return periodMillis > Long.MAX_VALUE - nowMillis ? Long.MAX_VALUE : nowMillis + periodMillis;
    }
}
