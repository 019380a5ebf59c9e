package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.sql.ReactiveDatabase;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.hibernate.FlushMode;
import org.hibernate.reactive.mutiny.Mutiny;
import org.hibernate.reactive.mutiny.impl.MutinySessionImpl;
import org.hibernate.reactive.mutiny.impl.MutinyStatelessSessionImpl;
import org.hibernate.reactive.pool.ReactiveConnection;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of Hibernate Reactive. Its statements go straight to the session's connection, so that they flush no entities.
 *
 * @param session null for a stateless one
 */
record HibernateTransaction(
        ReactiveConnection connection, Mutiny.Transaction transaction, Mutiny.@Nullable Session session)
        implements ReactiveDatabase.Transaction {

    static HibernateTransaction of(Mutiny.Session session, Mutiny.Transaction transaction) {
        return new HibernateTransaction(((MutinySessionImpl) session).getReactiveConnection(), transaction, session);
    }

    /** Returns the transaction of the caller's context, or null. */
    static @Nullable HibernateTransaction current(Mutiny.SessionFactory factory) {
        Mutiny.Session session = factory.getCurrentSession();
        if (session != null && session.currentTransaction() != null) {
            return of(session, session.currentTransaction());
        }
        return factory.getCurrentStatelessSession() instanceof MutinyStatelessSessionImpl stateless
                        && stateless.currentTransaction() != null
                ? new HibernateTransaction(stateless.getReactiveConnection(), stateless.currentTransaction(), null)
                : null;
    }

    @Override
    public CompletionStage<List<Object[]>> query(String sql, @Nullable Object... parameters) {
        Object[] values = Arrays.stream(parameters)
                .map(value -> value instanceof byte[] bytes ? Buffer.buffer(bytes) : value)
                .toArray();
        return connection.select(numbered(sql), values).thenApply(result -> {
            List<Object[]> rows = new ArrayList<>();
            result.forEachRemaining(row -> rows.add(Arrays.stream(row)
                    .map(value -> value instanceof Buffer buffer ? buffer.getBytes() : value)
                    .toArray()));
            return rows;
        });
    }

    /** Replaces each question mark with PostgreSQL's own kind of placeholder. */
    private static String numbered(String sql) {
        String[] parts = sql.split("\\?", -1);
        StringBuilder text = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            text.append('$').append(i).append(parts[i]);
        }
        return text.toString();
    }

    @Override
    public Uni<Void> flush() {
        return session == null || isRollbackOnly() || session.getFlushMode() == FlushMode.MANUAL
                ? Uni.createFrom().voidItem()
                : session.flush();
    }

    @Override
    public void setRollbackOnly() {
        transaction.markForRollback();
    }

    @Override
    public boolean isRollbackOnly() {
        return transaction.isMarkedForRollback();
    }
}
