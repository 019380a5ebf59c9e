package io.rowlock.positions;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes that a serde has failed because its schema registry is unavailable. The registries' clients are optional, so it goes by names. */
public final class RegistryOutages {

    private static final Set<String> UNREACHABLE = Set.of(
            "java.net.SocketException",
            "java.net.SocketTimeoutException",
            "java.net.UnknownHostException",
            "java.net.http.HttpTimeoutException",
            "java.nio.channels.ClosedChannelException",
            "java.util.concurrent.TimeoutException",
            "javax.net.ssl.SSLException",
            "io.vertx.core.http.HttpClosedException",
            "org.apache.hc.core5.http.NoHttpResponseException",
            "org.apache.kafka.common.errors.RetriableException");

    /** The HTTP status in the exceptions of Confluent's and Apicurio's clients. */
    private static final Set<String> STATUS_METHODS = Set.of("getStatus", "getResponseStatusCode");

    private RegistryOutages() {}

    /** Tests the exception of a serializer or a deserializer. */
    public static boolean isOutage(Throwable failure) {
        return SqlFailures.related(failure).anyMatch(each -> isUnreachable(each) || isUnavailable(each));
    }

    /** Tests any exception. The connector, Kafka and Spring each wrap a serde's failure in a class of their own. */
    static boolean hasFailedSerde(Throwable failure) {
        return failure.getClass().getSimpleName().matches("(Des|S)erializationException") && isOutage(failure);
    }

    private static boolean isUnreachable(Throwable failure) {
        return Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> UNREACHABLE.contains(type.getName()));
    }

    private static boolean isUnavailable(Throwable failure) {
        return Arrays.stream(failure.getClass().getMethods())
                .filter(method -> STATUS_METHODS.contains(method.getName())
                        && method.getReturnType() == int.class
                        && method.getParameterCount() == 0
                        && method.trySetAccessible())
                .mapToInt(method -> status(method, failure))
                .anyMatch(status -> status >= 500 || status == 401 || status == 408 || status == 429);
    }

    private static int status(Method method, Throwable failure) {
        try {
            return (Integer) method.invoke(failure);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read the status of " + failure, e);
        }
    }
}
