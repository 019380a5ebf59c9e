package io.rowlock.connector.sql;

import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@code @Incoming} method that returns a {@code Uni} in one reactive transaction with its position and its
 * result. Thread-safe.
 *
 * <p>Hibernate Reactive has no callback for every end of a transaction. This class therefore starts the transaction
 * itself, and the application's own transaction joins it.
 */
public final class ReactiveMethods {

    private final Map<String, Function<Message<?>, Uni<Void>>> outboxes = new ConcurrentHashMap<>();
    private final Map<Method, List<String>> outgoing = new ConcurrentHashMap<>();

    private final SqlMethods methods;

    ReactiveMethods(SqlMethods methods) {
        this.methods = methods;
    }

    /** @param sender writes a message in the subscriber's transaction */
    public void addOutbox(String channel, Function<Message<?>, Uni<Void>> sender) {
        outboxes.put(channel, sender);
    }

    /** Returns the sender of a channel in outbox mode, or null for any other channel. */
    public @Nullable Function<Message<?>, Uni<Void>> outbox(String channel) {
        return outboxes.get(channel);
    }

    /** Emits the body's result, or null if the body was skipped or its result is in the outbox. */
    public Uni<?> invoke(ReactiveDatabase database, Method method, Callable<Uni<?>> body) throws Exception {
        List<Function<Message<?>, Uni<Void>>> senders =
                outgoing.computeIfAbsent(method, SqlModes::outgoingChannels).stream()
                        .map(outboxes::get)
                        .filter(Objects::nonNull)
                        .toList();
        Context context = SqlMethods.messageContext();
        Message<?> message = context == null ? null : context.getLocal(SqlMethods.MESSAGE);
        if ((message == null && senders.isEmpty()) || methods.isDirectCall(method, message)) {
            return body.call();
        }
        Supplier<Uni<Object>> work = () -> call(body).chain(result -> send(senders, message, result));
        if (context == null || message == null) {
            return database.inTransaction(transaction -> work.get());
        }
        return Uni.createFrom()
                .deferred(() -> {
                    // An intercepted method that the body calls must not take this message for its own.
                    context.removeLocal(SqlMethods.MESSAGE);
                    ClaimAttempt claims = ClaimAttempt.begin(message);
                    return claims == null
                            ? database.inTransaction(transaction -> work.get())
                            : exactlyOnce(database, claims, work);
                })
                .onTermination()
                .invoke(() -> context.putLocal(SqlMethods.MESSAGE, message));
    }

    private static Uni<?> call(Callable<Uni<?>> body) {
        try {
            return body.call();
        } catch (Exception e) {
            return Uni.createFrom().failure(e);
        }
    }

    private static Uni<Object> send(
            List<Function<Message<?>, Uni<Void>>> senders, @Nullable Message<?> message, @Nullable Object result) {
        if (result == null || senders.isEmpty()) {
            return Uni.createFrom().item(result);
        }
        Message<?> record = SqlMethods.outgoing(message == null ? Message.of(result) : message, result);
        Uni<Object> sent = Uni.createFrom().nullItem();
        for (Function<Message<?>, Uni<Void>> sender : senders) {
            sent = sent.call(() -> sender.apply(record));
        }
        return sent;
    }

    /** The channels of an exactly-once method are all outboxes, so nothing is left to emit. */
    private static Uni<Void> exactlyOnce(ReactiveDatabase database, ClaimAttempt claims, Supplier<Uni<Object>> work) {
        if (!claims.isCurrent()) {
            return Uni.createFrom().voidItem();
        }
        if (database.current() != null) {
            // Its owner could roll back after the records were reported as committed.
            claims.failedEarly(new SQLException(
                    "An interceptor starts a transaction around an exactly-once method. Remove it", "55000"));
            return Uni.createFrom().voidItem();
        }
        AtomicBoolean wasCalled = new AtomicBoolean();
        return database.inTransaction(transaction -> Uni.createFrom()
                        .completionStage(() -> claims.advance(transaction))
                        .invoke(wasCalled::set)
                        .call(isNew -> isNew
                                ? work.get()
                                        .call(() -> Uni.createFrom()
                                                .completionStage(Rollbacks.requireNotAborted(transaction)))
                                        .onFailure()
                                        .invoke(claims::failed)
                                : Uni.createFrom().voidItem())
                        .replaceWith(transaction))
                .invoke(ended -> {
                    if (!ended.isRollbackOnly()) {
                        claims.committed();
                    }
                })
                .replaceWithVoid()
                .onFailure(failure -> !wasCalled.get())
                .recoverWithUni(failure -> {
                    claims.failedEarly(SqlFailures.of(failure));
                    return Uni.createFrom().voidItem();
                });
    }
}
