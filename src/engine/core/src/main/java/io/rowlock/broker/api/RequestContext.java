package io.rowlock.broker.api;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.ports.Scheduler;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A handler's view of a request's header and connection. As an executor, it runs tasks on the connection's event loop,
 * even after the connection has closed.
 */
public interface RequestContext extends Executor {

    short apiVersion();

    /** The client id from the request header, or null. */
    @Nullable
    String clientId();

    /** The identity that the connection has authenticated as. */
    default Principal principal() {
        return Principal.ANONYMOUS;
    }

    /** Whether the connection has authenticated, and not with a delegation token. Event loop only. */
    default boolean hasOwnCredentials() {
        return false;
    }

    /** Whether the connection has authenticated with a password that the cluster stores. Event loop only. */
    default boolean usedStoredPassword() {
        return false;
    }

    /** Charges created or deleted partitions to the client's quota. False means that the change must be rejected. Any thread. */
    default boolean admitMutations(int partitions) {
        return true;
    }

    /** The current rights of the principal. It is the same instance until they may have changed. Event loop only. */
    Access access();

    /** Whether this request is sampled for latency metrics. */
    default boolean isTimed() {
        return false;
    }

    /**
     * Marks the start of a wait that the client asked for, such as a long poll. The time until {@link #markResumed}
     * does not count as processing time. Event loop only.
     */
    default void markDelayed() {}

    /** Ends the wait that {@link #markDelayed} started, if any. Event loop only. */
    default void markResumed() {}

    /** The name of the listener that received the request. Responses contain the endpoints of this listener. */
    String listener();

    /** The client's address, or null if it is unknown. */
    @Nullable
    InetSocketAddress clientAddress();

    /** Timers on the connection's event loop. */
    Scheduler scheduler();

    /** Returns the connection's object of this type, and creates it on first use. Event loop only. */
    <T> T attachment(Class<T> type, Supplier<T> create);

    /** Runs {@code action} on the event loop when the connection closes, or now if it is closed. Event loop only. */
    void onClose(Runnable action);

    /** Closes the connection instead of responding, and logs the reason. Any thread. */
    void closeConnection(String why);
}
