package io.rowlock.spring.listener;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Intercepts the deliveries to a container's listener. */
final class ListenerProxy {

    private ListenerProxy() {}

    /** The container decides by a listener's interfaces how it calls it, so the result has the same ones. */
    static Object of(Object listener, BiConsumer<Method, Object[]> onMessage) {
        Set<Class<?>> interfaces = new LinkedHashSet<>(ClassUtils.getAllInterfacesAsSet(listener));
        interfaces.add(DelegatingMessageListener.class);
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "getDelegate" -> listener;
            case "onMessage" -> {
                onMessage.accept(method, arguments);
                yield null;
            }
            default -> ReflectionUtils.invokeMethod(method, listener, arguments);
        };
        return Proxy.newProxyInstance(
                listener.getClass().getClassLoader(), interfaces.toArray(Class<?>[]::new), handler);
    }
}
