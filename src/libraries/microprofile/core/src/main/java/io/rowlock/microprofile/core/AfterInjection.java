package io.rowlock.microprofile.core;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.util.Set;
import java.util.function.Consumer;

/** Passes each new instance of a bean to an action, after the server has injected its fields. */
public record AfterInjection<T>(InjectionTarget<T> original, Consumer<T> action) implements InjectionTarget<T> {

    @Override
    public void inject(T instance, CreationalContext<T> context) {
        original.inject(instance, context);
        action.accept(instance);
    }

    @Override
    public T produce(CreationalContext<T> context) {
        return original.produce(context);
    }

    @Override
    public void postConstruct(T instance) {
        original.postConstruct(instance);
    }

    @Override
    public void preDestroy(T instance) {
        original.preDestroy(instance);
    }

    @Override
    public void dispose(T instance) {
        original.dispose(instance);
    }

    @Override
    public Set<InjectionPoint> getInjectionPoints() {
        return original.getInjectionPoints();
    }
}
