package io.rowlock.spring.listener;

import io.rowlock.positions.Positions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ReflectionUtils;

/** Gives each consumer that a factory creates the starter's defaults, and puts a proxy around that of an exactly-once listener. */
interface ConsumerWrapper {

    /** @param settings those with which the factory has created the consumer */
    InvocationHandler wrap(ConsumerFactory<?, ?> factory, Consumer<?, ?> consumer, Map<String, Object> settings);

    /** @param wrapper null for an at-least-once listener */
    @SuppressWarnings("unchecked")
    static <K, V> ConsumerFactory<K, V> around(ConsumerFactory<K, V> factory, @Nullable ConsumerWrapper wrapper) {
        return proxy(ConsumerFactory.class, (proxy, method, arguments) -> {
            // A container passes its group, two parts of its client id, and its own settings.
            if (!method.getName().equals("createConsumer") || method.getParameterCount() != 4) {
                return ReflectionUtils.invokeMethod(method, factory, arguments);
            }
            Properties overrides = new Properties();
            CollectionUtils.mergePropertiesIntoMap((Properties) arguments[3], overrides);
            Map<String, Object> settings = settings(factory, overrides);
            if (arguments[0] != null && !overrides.containsKey(ConsumerConfig.GROUP_ID_CONFIG)) {
                settings.put(ConsumerConfig.GROUP_ID_CONFIG, arguments[0]);
            }
            if (!settings.containsKey(ConsumerConfig.ISOLATION_LEVEL_CONFIG)) {
                overrides.setProperty(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
            }
            FirstStart start = FirstStart.of(settings);
            boolean resets = wrapper == null ? start == FirstStart.EARLIEST_IN_NEW_TOPICS : start != FirstStart.OTHER;
            if (resets) {
                overrides.setProperty(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
            }
            Consumer<?, ?> created = (Consumer<?, ?>) Objects.requireNonNull(
                    ReflectionUtils.invokeMethod(method, factory, arguments[0], arguments[1], arguments[2], overrides));
            Consumer<?, ?> consumer = resets
                    ? proxy(Consumer.class, new ResettingConsumer(created, start, wrapper == null ? "" : Positions.TAG))
                    : created;
            return wrapper == null ? consumer : proxy(Consumer.class, wrapper.wrap(factory, consumer, settings));
        });
    }

    /** A listener's own properties can name another cluster or user. */
    static Map<String, Object> settings(ConsumerFactory<?, ?> factory, Properties overrides) {
        Map<String, Object> settings = new HashMap<>(factory.getConfigurationProperties());
        CollectionUtils.mergePropertiesIntoMap(overrides, settings);
        return settings;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
