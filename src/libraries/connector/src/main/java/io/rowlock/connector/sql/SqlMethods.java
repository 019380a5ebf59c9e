package io.rowlock.connector.sql;

import io.opentelemetry.context.Scope;
import io.rowlock.connector.config.MethodChannels;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.reactive.messaging.GenericPayload;
import io.smallrye.reactive.messaging.TracingMetadata;
import io.smallrye.reactive.messaging.providers.locals.LocalContextMetadata;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * The interceptors of a {@code @Transactional} {@code @Incoming} method, which add its position and its result to the framework's
 * transaction. Thread-safe. A call passes, from the outside in:
 *
 * <ol>
 *   <li>{@link #aroundCall}, which keeps a written result from the runtime;
 *   <li>the interceptor of {@code @Transactional};
 *   <li>{@link #inTransaction}, which advances the position, writes the result, and runs the rest of a {@link RecordGroup};
 *   <li>the application's interceptors, and that of {@code @Retry};
 *   <li>{@link #aroundAttempt}, which drops the writes of a failed attempt.
 * </ol>
 */
public final class SqlMethods {

    /** The priorities of the three interceptors. MicroProfile's {@code ResultInterceptor} has 1, and bean validation has 4800. */
    public static final int CALL_PRIORITY = 2;

    public static final int TRANSACTION_PRIORITY = 202;
    public static final int ATTEMPT_PRIORITY = 4700;

    /** The key of a message in its own Vert.x context, where the runtime calls the method. */
    static final String MESSAGE = SqlMethods.class.getName();

    private static final String CALL = SqlCall.class.getName();

    /** @param write writes a message in the calling thread's transaction */
    record OutboxWriter(Consumer<Message<?>> write, Supplier<JdbcDatabase> database) {}

    /** How the attempts of {@code @Retry} are kept apart. */
    private enum Attempts {
        SINGLE,
        /** Even an attempt that has marked its transaction for rollback can be repeated. */
        NEW_TRANSACTIONS,
        /** A new transaction would lack the tenant that an interceptor has set, or the method's timeout. */
        SAVEPOINTS
    }

    private record Traits(List<String> outgoing, Attempts attempts) {}

    private record Running(SqlCall call, Attempts attempts) {}

    private final Map<String, OutboxWriter> outboxes = new ConcurrentHashMap<>();
    private final Set<String> boundChannels = ConcurrentHashMap.newKeySet();
    private final Map<Method, Traits> traits = new ConcurrentHashMap<>();
    private final ReactiveMethods reactive = new ReactiveMethods(this);
    private final BiFunction<Method, Message<?>, @Nullable Object[]> arguments;

    /** @param arguments returns those of a method for a message that joins the transaction of another */
    public SqlMethods(BiFunction<Method, Message<?>, @Nullable Object[]> arguments) {
        this.arguments = arguments;
    }

    /** Returns the counterpart for methods that return a {@code Uni}. */
    public ReactiveMethods reactive() {
        return reactive;
    }

    /**
     * Returns the step that makes each message of an incoming channel available to the interceptors.
     *
     * @param isBroadcast the methods then share a message's context, so one may find no message while another runs
     */
    public Consumer<Message<?>> binder(String channel, boolean isBroadcast) {
        if (!isBroadcast) {
            boundChannels.add(channel);
        }
        return message -> message.getMetadata(LocalContextMetadata.class)
                .ifPresent(local -> local.context().putLocal(MESSAGE, message));
    }

    /** Whether a call without a message is the application's own. Another connector's channel also calls without one. */
    boolean isDirectCall(Method method, @Nullable Message<?> message) {
        return message == null && boundChannels.containsAll(MethodChannels.incoming(method));
    }

    /** @param writer writes a message in the calling thread's transaction */
    public void addOutbox(String channel, Consumer<Message<?>> writer, OutboxDatabases databases) {
        outboxes.put(channel, new OutboxWriter(writer, databases.jdbc()));
    }

    /** Returns the writer of a channel in outbox mode, or null for any other channel. */
    public @Nullable Consumer<Message<?>> outbox(String channel) {
        OutboxWriter writer = outboxes.get(channel);
        return writer == null ? null : writer.write();
    }

    /** Returns null unless the current context can belong to a message. Quarkus forbids local data in others, such as the in-memory connector's. */
    static @Nullable Context messageContext() {
        Context context = Vertx.currentContext();
        return context != null && VertxContext.isDuplicatedContext(context) ? context : null;
    }

    /** Returns null in place of a result that is in the outbox, because the runtime would send it again. */
    public static @Nullable Object aroundCall(InvocationContext invocation) throws Exception {
        Object result = invocation.proceed();
        return invocation.getContextData().get(CALL) instanceof Running running
                        && running.call().hasWritten()
                ? null
                : result;
    }

    /** Returns null without a call of the method if its record was already processed. */
    public @Nullable Object inTransaction(SqlRuntime runtime, InvocationContext invocation) throws Exception {
        Context context = messageContext();
        Message<?> message = context == null ? null : context.getLocal(MESSAGE);
        if (context == null || message == null) {
            return inTransaction(runtime, invocation, null);
        }
        // An intercepted method that the body calls must not take this message for its own.
        context.removeLocal(MESSAGE);
        try {
            return inTransaction(runtime, invocation, message);
        } finally {
            context.putLocal(MESSAGE, message);
        }
    }

    /** For a runtime that does not call the method in the message's Vert.x context. */
    public @Nullable Object inTransaction(
            SqlRuntime runtime, InvocationContext invocation, @Nullable Message<?> message) throws Exception {
        Method method = invocation.getMethod();
        Traits known = traits.computeIfAbsent(
                method, any -> new Traits(SqlModes.outgoingChannels(method), attemptsOf(runtime, method)));
        List<OutboxWriter> writers = known.outgoing().stream()
                .map(outboxes::get)
                .filter(Objects::nonNull)
                .toList();
        if (!ClaimAttempt.isNeeded(message) && (writers.isEmpty() || isDirectCall(method, message))) {
            return invocation.proceed();
        }
        SqlCall call = new SqlCall(runtime, method, message, writers);
        invocation.getContextData().put(CALL, new Running(call, known.attempts()));
        if (known.attempts() == Attempts.NEW_TRANSACTIONS) {
            return invocation.proceed();
        }
        return call.run(invocation::proceed, joining -> proceedWith(invocation, joining));
    }

    private @Nullable Object proceedWith(InvocationContext invocation, Message<?> message) throws Exception {
        invocation.setParameters(arguments.apply(invocation.getMethod(), message));
        try (Scope trace = message.getMetadata(TracingMetadata.class)
                .map(TracingMetadata::getCurrentContext)
                .orElseGet(io.opentelemetry.context.Context::root)
                .makeCurrent()) {
            return invocation.proceed();
        }
    }

    private static Attempts attemptsOf(SqlRuntime runtime, Method method) {
        if (!SqlModes.isRetried(method)) {
            return Attempts.SINGLE;
        }
        return runtime.isCustomized(method) ? Attempts.SAVEPOINTS : Attempts.NEW_TRANSACTIONS;
    }

    public static @Nullable Object aroundAttempt(InvocationContext invocation) throws Exception {
        if (!(invocation.getContextData().get(CALL) instanceof Running running)) {
            return invocation.proceed();
        }
        return switch (running.attempts()) {
            case SINGLE -> running.call().attempt(invocation::proceed);
            case NEW_TRANSACTIONS -> running.call().attemptInNewTransaction(invocation::proceed);
            case SAVEPOINTS -> running.call().attemptAfterSavepoint(invocation::proceed);
        };
    }

    /** The runtime acknowledges the incoming message, so the outgoing one gets only its metadata. */
    static Message<?> outgoing(Message<?> incoming, Object result) {
        if (result instanceof Message<?> whole) {
            return whole;
        }
        Message<Object> derived = Message.of(result, incoming.getMetadata());
        return result instanceof GenericPayload<?> payload ? payload.toMessage(derived) : derived;
    }
}
