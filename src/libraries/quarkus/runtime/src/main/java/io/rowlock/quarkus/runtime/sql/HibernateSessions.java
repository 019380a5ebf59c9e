package io.rowlock.quarkus.runtime.sql;

import io.quarkus.arc.InjectableInstance;
import io.rowlock.connector.sql.PersistenceContexts;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.FlushMode;
import org.hibernate.Session;

/** The transaction-scoped sessions of Hibernate ORM's persistence units. */
@Singleton
public class HibernateSessions implements PersistenceContexts {

    private final List<Session> sessions = new ArrayList<>();

    HibernateSessions(@Any InjectableInstance<Session> all) {
        all.handles().forEach(handle -> {
            if (handle.getBean().isActive()) {
                sessions.add(handle.get());
            }
        });
    }

    @Override
    public void flush() {
        sessions.stream()
                .filter(session -> session.getHibernateFlushMode() != FlushMode.MANUAL)
                .forEach(Session::flush);
    }

    @Override
    public void clear() {
        sessions.forEach(Session::clear);
    }
}
