package io.rowlock.microprofile.core;

import io.rowlock.connector.sql.PersistenceContexts;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessProducer;
import jakarta.enterprise.inject.spi.Producer;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the entity managers that the server injects into the application's beans, or that its producer fields provide. */
public class PersistenceExtension implements Extension {

    private final @Nullable EntityManagers managers =
            Server.has("jakarta.persistence.EntityManager") ? new EntityManagers() : null;

    public PersistenceContexts contexts() {
        return managers == null ? PersistenceContexts.NONE : managers;
    }

    <T> void watchFields(@Observes ProcessInjectionTarget<T> event) {
        EntityManagers known = managers;
        if (known == null) {
            return;
        }
        List<Field> fields = event.getAnnotatedType().getFields().stream()
                .map(AnnotatedField::getJavaMember)
                .filter(EntityManagers::isInjected)
                .toList();
        if (!fields.isEmpty()) {
            fields.forEach(field -> field.setAccessible(true));
            event.setInjectionTarget(new AfterInjection<>(
                    event.getInjectionTarget(), bean -> fields.forEach(field -> known.add(field, read(field, bean)))));
        }
    }

    <X> void watchProducers(@Observes ProcessProducer<?, X> event) {
        EntityManagers known = managers;
        if (known != null
                && event.getAnnotatedMember().getJavaMember() instanceof Field field
                && EntityManagers.isInjected(field)) {
            Producer<X> original = event.getProducer();
            event.configureProducer().produceWith((CreationalContext<X> context) -> {
                X manager = original.produce(context);
                known.add(field, manager);
                return manager;
            });
        }
    }

    private static @Nullable Object read(Field field, Object bean) {
        try {
            return field.get(bean);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot read the entity manager in " + field, e);
        }
    }
}
