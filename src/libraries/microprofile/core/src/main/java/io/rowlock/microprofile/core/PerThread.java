package io.rowlock.microprofile.core;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of {@code java.lang.ThreadLocal} in the shaded jar. A thread keeps the values of its thread-locals, so a server's pooled
 * thread would keep the class loader of an application that is undeployed. Here the variable keeps the values, and goes with the
 * application. Netty's event loops have their own storage, and do not come here. Thread-safe.
 */
public class PerThread<T extends @Nullable Object> {

    private final Map<Thread, T> values = Collections.synchronizedMap(new WeakHashMap<>());

    public static <S> PerThread<S> withInitial(Supplier<? extends S> initial) {
        return new PerThread<>() {
            @Override
            protected S initialValue() {
                return initial.get();
            }
        };
    }

    protected @Nullable T initialValue() {
        return null;
    }

    public @Nullable T get() {
        T value = values.get(Thread.currentThread());
        if (value == null && !values.containsKey(Thread.currentThread())) {
            value = initialValue();
            if (value != null) {
                set(value);
            }
        }
        return value;
    }

    public void set(T value) {
        values.put(Thread.currentThread(), value);
    }

    public void remove() {
        values.remove(Thread.currentThread());
    }
}
