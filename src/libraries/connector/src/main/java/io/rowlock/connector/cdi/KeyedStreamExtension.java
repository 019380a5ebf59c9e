package io.rowlock.connector.cdi;

import io.rowlock.connector.config.MethodChannels;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.reactive.messaging.annotations.Incomings;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.reflect.Method;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Binds the {@link KeyedStreamInterceptor}. Only the CDI container uses this class, and Quarkus has a build step instead. */
public class KeyedStreamExtension implements Extension {

    void bind(@Observes @WithAnnotations({Incoming.class, Incomings.class}) ProcessAnnotatedType<?> type) {
        if (type.getAnnotatedType().getMethods().stream().anyMatch(method -> isKeyed(method.getJavaMember()))) {
            type.configureAnnotatedType()
                    .filterMethods(method -> isKeyed(method.getJavaMember()))
                    .forEach(method -> method.add(new Literal()));
        }
    }

    private static boolean isKeyed(Method method) {
        return KeyedStreams.areTakenBy(method)
                && !MethodChannels.incoming(method).isEmpty();
    }

    private static final class Literal extends AnnotationLiteral<KeyedStreamInterceptor.Binding>
            implements KeyedStreamInterceptor.Binding {}
}
