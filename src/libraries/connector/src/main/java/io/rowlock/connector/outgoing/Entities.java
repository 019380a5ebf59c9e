package io.rowlock.connector.outgoing;

import io.rowlock.connector.ProducerRecord;
import io.rowlock.connector.Record;
import io.rowlock.connector.serde.PayloadClasses;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether JPA must flush before a payload is serialized. Only a flush gives an entity its version, its generated values and
 * the effects of its callbacks. A needless flush could fail on an entity that the application has yet to complete. Thread-safe.
 */
final class Entities {

    /** The code of Hibernate and EclipseLink that calls the listeners of entities. */
    private static final Pattern PROVIDER = Pattern.compile(
            "org\\.hibernate\\.(action|engine|event|jpa\\.event|loader|sql)\\..*|org\\.eclipse\\.persistence\\..*");

    private final Map<Class<?>, Boolean> classes = new ConcurrentHashMap<>();

    /** False in a listener such as {@code @PostUpdate}, because a flush must not start inside another. */
    boolean needFlush(@Nullable Object payload) {
        return mayBeIn(payload)
                && StackWalker.getInstance()
                        .walk(frames -> frames.noneMatch(
                                frame -> PROVIDER.matcher(frame.getClassName()).matches()));
    }

    private boolean mayBeIn(@Nullable Object value) {
        if (value instanceof Record<?, ?> pair) {
            return mayBeIn(pair.key()) || mayBeIn(pair.value());
        } else if (value instanceof ProducerRecord<?, ?> whole) {
            return mayBeIn(whole.key()) || mayBeIn(whole.value());
        } else if (value instanceof Collection<?> elements) {
            return elements.stream().anyMatch(this::mayBeIn);
        } else if (value instanceof Map<?, ?> map) {
            return mayBeIn(map.values());
        } else if (value instanceof Optional<?> optional) {
            return mayBeIn(optional.orElse(null));
        }
        return value != null && classes.computeIfAbsent(value.getClass(), Entities::mayHoldOne);
    }

    private static boolean mayHoldOne(Class<?> type) {
        PayloadClasses parts = PayloadClasses.of(type);
        return parts.isOpen()
                || parts.classes().stream()
                        .flatMap(each -> Arrays.stream(each.getAnnotations()))
                        .anyMatch(each -> each.annotationType().getName().startsWith("jakarta.persistence."));
    }
}
