package io.rowlock.microprofile.standard;

import io.rowlock.microprofile.core.AfterInjection;
import io.rowlock.microprofile.core.Channels;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import java.lang.reflect.Field;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;

/** Replaces the injected emitters of outbox channels. Their injection points stay, because the server wires its channels by them. */
public class EmitterExtension implements Extension {

    <T> void replaceEmitters(@Observes ProcessInjectionTarget<T> event, BeanManager beans) {
        List<InjectionPoint> points = event.getInjectionTarget().getInjectionPoints().stream()
                .filter(point -> point.getAnnotated() != null
                        && point.getAnnotated().isAnnotationPresent(Channel.class)
                        && Channels.isOutbox(channel(point)))
                .toList();
        for (InjectionPoint point : points) {
            if (point.getMember() instanceof Field field && field.getType() == Emitter.class) {
                field.setAccessible(true);
                event.setInjectionTarget(new AfterInjection<>(
                        event.getInjectionTarget(), bean -> inject(bean, field, channel(point), beans)));
            } else {
                event.addDefinitionError(
                        new IllegalArgumentException("Channel " + channel(point) + " cannot use the outbox at "
                                + point.getMember() + ". Inject it into a field of the type Emitter"));
            }
        }
    }

    private static String channel(InjectionPoint point) {
        return point.getAnnotated().getAnnotation(Channel.class).value();
    }

    private static void inject(Object bean, Field field, String channel, BeanManager beans) {
        try {
            field.set(
                    bean,
                    new OutboxEmitter(
                            channel,
                            beans.createInstance().select(Channels.class).get()));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot inject the emitter into " + field, e);
        }
    }
}
