package io.rowlock.connector.sql;

import io.rowlock.positions.SqlSession;
import io.smallrye.mutiny.Uni;
import java.lang.reflect.Method;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The application's reactive transactions, which belong to a Vert.x context instead of a thread. The Quarkus extension provides this
 * bean for Hibernate Reactive, together with the interceptor that calls {@link ReactiveMethods}.
 */
public interface ReactiveDatabase extends Database {

    /** An open transaction. Two objects for the same transaction are equal. Confined to its context. */
    interface Transaction extends SqlSession {

        /** Writes the changes of the entities that the commit would write. */
        Uni<Void> flush();

        void setRollbackOnly();

        boolean isRollbackOnly();
    }

    /** Whether the transactions are in this datasource, where null is the default one. */
    boolean uses(@Nullable String datasource);

    /** Called at the start for each channel that needs Rowlock's functions. May block. */
    void prepare();

    /** Returns why a method would not join the transaction of {@link #inTransaction} and what to change, or null. */
    @Nullable
    String obstacle(Method method);

    /** Returns the transaction of the caller's context, or null. */
    @Nullable
    Transaction current();

    /** Joins or starts the transaction of the caller's context. A failure rolls it back. */
    <T> Uni<T> inTransaction(Function<Transaction, Uni<T>> work);
}
