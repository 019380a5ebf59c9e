package io.rowlock.spring.listener;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ReflectionUtils;

/** Puts a proxy around each consumer that a factory creates. */
interface ConsumerWrapper {

    /** @param settings those with which the factory has created the consumer */
    InvocationHandler wrap(ConsumerFactory<?, ?> factory, Consumer<?, ?> consumer, Map<String, Object> settings);

    @SuppressWarnings("unchecked")
    default <K, V> ConsumerFactory<K, V> around(ConsumerFactory<K, V> factory) {
        return proxy(ConsumerFactory.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("createConsumer")) {
                return ReflectionUtils.invokeMethod(method, factory, arguments);
            }
            Map<String, Object> settings = settings(factory, arguments);
            Consumer<?, ?> created = ResettingConsumer.create(settings, more -> (Consumer<?, ?>)
                    Objects.requireNonNull(ReflectionUtils.invokeMethod(method, factory, with(arguments, more))));
            return proxy(Consumer.class, wrap(factory, created, settings));
        });
    }

    /** Adds settings to those that the container passes to {@code createConsumer}. */
    private static Object[] with(Object @Nullable [] arguments, Map<String, String> more) {
        Object[] copy = arguments == null ? new Object[0] : arguments.clone();
        if (copy.length > 0 && copy[copy.length - 1] instanceof Properties overrides) {
            Properties all = new Properties();
            CollectionUtils.mergePropertiesIntoMap(overrides, all);
            all.putAll(more);
            copy[copy.length - 1] = all;
        }
        return copy;
    }

    /** A listener's own properties, which the container passes to {@code createConsumer}, can name another cluster or user. */
    private static Map<String, Object> settings(ConsumerFactory<?, ?> factory, Object @Nullable [] arguments) {
        Map<String, Object> settings = new HashMap<>(factory.getConfigurationProperties());
        if (arguments != null && arguments[arguments.length - 1] instanceof Properties overrides) {
            CollectionUtils.mergePropertiesIntoMap(overrides, settings);
        }
        return settings;
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
