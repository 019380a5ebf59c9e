package io.rowlock.microprofile.core;

import io.rowlock.connector.sql.PersistenceContexts;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceContextType;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The application's container-managed entity managers, one for each persistence unit. JPA cannot list those of a transaction, but each
 * injected one delegates to the calling thread's. Loaded only with JPA. Thread-safe.
 */
final class EntityManagers implements PersistenceContexts {

    private final Map<String, EntityManager> units = new ConcurrentHashMap<>();

    /** Whether the server injects a transaction-scoped entity manager into this field. */
    static boolean isInjected(Field field) {
        PersistenceContext context = field.getAnnotation(PersistenceContext.class);
        return context != null && context.type() == PersistenceContextType.TRANSACTION;
    }

    void add(Field field, @Nullable Object value) {
        if (value instanceof EntityManager manager) {
            units.putIfAbsent(field.getAnnotation(PersistenceContext.class).unitName(), manager);
        }
    }

    private Stream<EntityManager> joined() {
        return units.values().stream().filter(EntityManager::isJoinedToTransaction);
    }

    @Override
    public void flush() {
        joined().filter(manager ->
                        !"MANUAL".equals(String.valueOf(manager.getProperties().get("org.hibernate.flushMode"))))
                .forEach(EntityManager::flush);
    }

    @Override
    public void clear() {
        joined().forEach(EntityManager::clear);
    }
}
