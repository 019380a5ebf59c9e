package io.rowlock.spring.health;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/** Adds the health indicator {@code rowlock}. It uses reflection, because Spring Boot 3.5 and 4 have the types in different packages. */
public final class HealthIndicators {

    private HealthIndicators() {}

    /** Does nothing if the application has no Actuator. */
    public static void register(BeanDefinitionRegistry registry, BeanFactory beans) {
        ClassLoader loader = HealthIndicators.class.getClassLoader();
        Stream.of("org.springframework.boot.health.contributor.", "org.springframework.boot.actuate.health.")
                .filter(prefix -> ClassUtils.isPresent(prefix + "HealthIndicator", loader))
                .findFirst()
                .ifPresent(prefix -> {
                    Class<?> type = ClassUtils.resolveClassName(prefix + "HealthIndicator", loader);
                    Class<?> result = ClassUtils.resolveClassName(prefix + "Health", loader);
                    RootBeanDefinition definition = new RootBeanDefinition(type);
                    definition.setInstanceSupplier(() -> Proxy.newProxyInstance(
                            loader, new Class<?>[] {type}, handler(result, beans.getBean(ServiceHealth.class))));
                    registry.registerBeanDefinition("rowlockHealthIndicator", definition);
                });
    }

    /** The status stays UP, because a restart would not help. */
    private static InvocationHandler handler(Class<?> result, ServiceHealth health) {
        return (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(health, arguments);
            }
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            Object builder = result.getMethod("up").invoke(null);
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, health.problems());
            return builder.getClass().getMethod("build").invoke(builder);
        };
    }
}
