package io.rowlock.connector.cdi;

import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import io.smallrye.reactive.messaging.providers.helpers.DefaultKeyedMulti;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/** Tells {@link KeyedStreams} when the stream of a key begins and ends. The runtime shows that only to the method. */
@Interceptor
@KeyedStreamInterceptor.Binding
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public class KeyedStreamInterceptor {

    /** {@link KeyedStreamExtension} and the Quarkus extension add this to the methods that take a {@link KeyedMulti}. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Binding {}

    @Inject
    KeyedStreams streams;

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        KeyedMulti<?, ?> stream = (KeyedMulti<?, ?>) invocation.getParameters()[0];
        Runnable close = streams.opened(invocation.getMethod(), stream.key());
        invocation.setParameters(new Object[] {
            new DefaultKeyedMulti<>(stream.key(), stream.onCancellation().invoke(close))
        });
        return invocation.proceed();
    }
}
