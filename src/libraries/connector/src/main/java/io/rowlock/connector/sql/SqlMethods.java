package io.rowlock.connector.sql;

import io.smallrye.reactive.messaging.GenericPayload;
import io.smallrye.reactive.messaging.providers.locals.LocalContextMetadata;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code @Transactional} {@code @Incoming} method inside its transaction: advances the position before the body, and writes the
 * result to the outbox after it. Thread-safe.
 *
 * <p>The interceptor of {@code @Retry} runs inside that of {@code @Transactional}, so each attempt gets a new
 * transaction.
 */
public final class SqlMethods {

    /** The key of a message in its own Vert.x context, where the runtime calls the method. */
    static final String MESSAGE = SqlMethods.class.getName();

    private record Traits(List<String> outgoing, boolean isRetried) {}

    private final Map<String, Consumer<Message<?>>> outboxes = new ConcurrentHashMap<>();
    private final Map<Method, Traits> traits = new ConcurrentHashMap<>();
    private final ReactiveMethods reactive = new ReactiveMethods();

    /** Returns the counterpart for methods that return a {@code Uni}. */
    public ReactiveMethods reactive() {
        return reactive;
    }

    /** Makes a message available to {@link #invoke}. */
    public static void bind(Message<?> message) {
        message.getMetadata(LocalContextMetadata.class)
                .ifPresent(local -> local.context().putLocal(MESSAGE, message));
    }

    /** @param writer writes a message in the calling thread's transaction */
    public void addOutbox(String channel, Consumer<Message<?>> writer) {
        outboxes.put(channel, writer);
    }

    /** Returns the writer of a channel in outbox mode, or null for any other channel. */
    public @Nullable Consumer<Message<?>> outbox(String channel) {
        return outboxes.get(channel);
    }

    /** Returns the body's result, or null if the body was skipped or its result is in the outbox. */
    public @Nullable Object invoke(SqlRuntime runtime, Method method, Callable<@Nullable Object> body)
            throws Exception {
        Context context = Vertx.currentContext();
        Message<?> message = context == null ? null : context.getLocal(MESSAGE);
        if (message == null) {
            return invoke(runtime, method, null, body);
        }
        // An intercepted method that the body calls must not take this message for its own.
        context.removeLocal(MESSAGE);
        try {
            return invoke(runtime, method, message, body);
        } finally {
            context.putLocal(MESSAGE, message);
        }
    }

    /** For a runtime that does not call the method in the message's Vert.x context. */
    public @Nullable Object invoke(
            SqlRuntime runtime, Method method, @Nullable Message<?> message, Callable<@Nullable Object> body)
            throws Exception {
        Traits known = traits.computeIfAbsent(
                method, any -> new Traits(SqlModes.outgoingChannels(method), SqlModes.isRetried(method)));
        List<Consumer<Message<?>>> writers = known.outgoing().stream()
                .map(outboxes::get)
                .filter(Objects::nonNull)
                .toList();
        if (!ClaimAttempt.isNeeded(message) && writers.isEmpty()) {
            return body.call();
        }
        Callable<@Nullable Object> attempt = () -> attempt(runtime, message, writers, body);
        // The interceptor of @Retry runs inside the transaction, which would keep the writes of a failed attempt.
        return known.isRetried() ? runtime.inNewTransaction(attempt) : attempt.call();
    }

    private static @Nullable Object attempt(
            SqlRuntime runtime,
            @Nullable Message<?> message,
            List<Consumer<Message<?>>> writers,
            Callable<@Nullable Object> body)
            throws Exception {
        ClaimAttempt claims = ClaimAttempt.begin(message);
        if (claims != null && !advance(runtime, claims)) {
            return null;
        }
        try {
            Object result = claims == null ? body.call() : Rollbacks.callOuter(runtime, body);
            if (result != null && !writers.isEmpty()) {
                Message<?> outgoing = outgoing(message == null ? Message.of(result) : message, result);
                writers.forEach(writer -> writer.accept(outgoing));
                return null;
            }
            if (claims != null) {
                ((JdbcDatabase) claims.database()).inCurrentTransaction(Rollbacks::requireNotAborted);
            }
            return result;
        } catch (Exception e) {
            if (claims != null) {
                if (runtime.hasTimedOut()) {
                    e.addSuppressed(new SQLTimeoutException("The transaction has timed out"));
                }
                claims.failed(e);
                // JTA commits after a checked exception, which would skip the record.
                runtime.setRollbackOnly();
            }
            throw e;
        }
    }

    /** The runtime acknowledges the incoming message, so the outgoing one gets only its metadata. */
    static Message<?> outgoing(Message<?> incoming, Object result) {
        if (result instanceof Message<?> whole) {
            return whole;
        }
        Message<Object> derived = Message.of(result, incoming.getMetadata());
        return result instanceof GenericPayload<?> payload ? payload.toMessage(derived) : derived;
    }

    /** Returns whether the body runs. Otherwise the claims' state tells the channel whether to deliver the records again. */
    private static boolean advance(SqlRuntime runtime, ClaimAttempt claims) {
        if (!claims.isCurrent()) {
            return false;
        }
        try {
            boolean isNew = ((JdbcDatabase) claims.database()).inCurrentTransaction(claims::advance);
            runtime.afterCompletion(isCommitted -> {
                if (isCommitted) {
                    claims.committed();
                }
            });
            return isNew;
        } catch (SQLException e) {
            claims.failedEarly(e);
            runtime.setRollbackOnly();
            return false;
        }
    }
}
