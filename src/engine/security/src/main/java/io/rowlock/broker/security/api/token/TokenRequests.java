package io.rowlock.broker.security.api.token;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.broker.security.token.DelegationTokens;
import io.rowlock.broker.security.token.TokenKey;
import io.rowlock.broker.security.token.TokenRules.Result;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checks and the transaction that the handlers of delegation tokens share. Thread-safe. */
public final class TokenRequests {

    /** Kafka's value for the times in a response with an error. */
    static final long NO_TIME = -1;

    static final int FIRST_VERSION_WITH_REQUESTER = 3;

    private static final int LOG_LINES_MAX = 10;

    /** A change of an existing token. */
    @FunctionalInterface
    interface Change {
        Result apply(EntryEditor entries, String id, String user, long nowMillis);
    }

    private final @Nullable TokenKey key;
    private final Supplier<MetadataImage> image;
    private final MetadataStore store;
    private final MetadataUpdates updates;
    private final Clock clock;
    private final BoundedLog log;
    private final TokenChangeQueue queue;

    /** @param key null if delegation tokens are off */
    public TokenRequests(
            @Nullable TokenKey key,
            Supplier<MetadataImage> image,
            MetadataStore store,
            MetadataUpdates updates,
            Clock clock,
            Executor workers) {
        this.queue = new TokenChangeQueue(workers);
        this.key = key;
        this.image = image;
        this.store = store;
        this.updates = updates;
        this.clock = clock;
        this.log = new BoundedLog(
                System.getLogger(TokenRequests.class.getName()), clock, LOG_LINES_MAX, Duration.ofMinutes(1));
    }

    /** Returns why the client cannot use tokens at all, or {@code NONE}. */
    ErrorCode admit(RequestContext context) {
        if (!context.hasOwnCredentials()) {
            return ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        } else if (key == null) {
            return ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED;
        }
        // A user's own tokens need no ACL, so the authorizer would not keep out a deleted user that a restore revived.
        return RestoreLock.isLocked(image.get()) && context.access() != Access.UNRESTRICTED
                ? ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED
                : ErrorCode.NONE;
    }

    /** Only for a request that was admitted. */
    TokenKey key() {
        return Objects.requireNonNull(key);
    }

    Collection<DelegationToken> tokens() {
        return DelegationTokens.in(image.get()).all();
    }

    long nowMillis() {
        return clock.wallMillis();
    }

    /** Changes the token that has this HMAC. Never fails. */
    CompletionStage<Result> change(RequestContext context, byte[] hmac, Change change) {
        ErrorCode error = admit(context);
        String id = error == ErrorCode.NONE ? key().idOf(hmac) : null;
        if (id == null) {
            return CompletableFuture.completedFuture(
                    Result.rejected(error == ErrorCode.NONE ? ErrorCode.DELEGATION_TOKEN_NOT_FOUND : error));
        }
        String user = context.principal().name();
        return commit(context, entries -> change.apply(entries, id, user, nowMillis()));
    }

    /** Runs a rule. Never fails. The responses have no field for a message, so the reason of a rejection is logged. */
    CompletionStage<Result> commit(RequestContext context, Function<EntryEditor, Result> rule) {
        InetSocketAddress client = context.clientAddress();
        Function<EntryEditor, Result> checked =
                context.usedStoredPassword() ? unlessDeleted(context.principal().name(), rule) : rule;
        CompletionStage<Committed<Result>> transaction = queue.submit(() -> store.updateEntries(checked));
        if (transaction == null) {
            return CompletableFuture.completedFuture(Result.rejected(ErrorCode.THROTTLING_QUOTA_EXCEEDED));
        }
        return updates.respond(
                context,
                MetadataUpdates.DEFAULT_TIMEOUT,
                transaction,
                result -> {
                    if (result.reason() != null) {
                        log.log(
                                System.Logger.Level.WARNING,
                                () -> "Rejected a delegation token for the client " + client + ": " + result.reason());
                    }
                    return result;
                },
                (error, message) -> Result.rejected(error));
    }

    /** A connection outlasts the deletion of its user by seconds. A token from it would log in for days. */
    private static Function<EntryEditor, Result> unlessDeleted(String user, Function<EntryEditor, Result> rule) {
        return entries -> entries.get(ScramUsers.KIND).credentials(user).isEmpty()
                ? Result.rejected(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED)
                : rule.apply(entries);
    }

    /** For RenewDelegationToken and ExpireDelegationToken. Kafka leaves the time at 0 after all errors but one. */
    static long expiryOf(Result result) {
        if (result.token() != null) {
            return result.token().expiryMillis();
        }
        return result.error() == ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED ? NO_TIME : 0;
    }
}
