package io.rowlock.microprofile.core;

import io.rowlock.connector.cdi.EarlyStop;
import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.MethodChannels;
import io.rowlock.connector.converter.PayloadConverter;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.reactive.messaging.providers.connectors.ExecutionHolder;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.util.AnnotationLiteral;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Adds the connector's beans to the application, and its interceptors to the {@code @Incoming} methods. */
public class ConnectorExtension implements Extension {

    private static final String TRANSACTIONAL = "jakarta.transaction.Transactional";

    void addBeans(@Observes BeforeBeanDiscovery discovery) {
        if (ForeignTypes.HAS_JACKSON) {
            JsonSettings.apply();
        }
        List<Class<?>> beans = new ArrayList<>(List.of(
                ExecutionHolder.class,
                ApplicationBeans.class,
                KeyedStreams.class,
                PayloadConverter.class,
                RowlockConnector.class,
                Server.class,
                Channels.class,
                PendingResults.class,
                ResultInterceptor.class));

        if (Server.has(TRANSACTIONAL)) {
            beans.addAll(List.of(
                    JndiSqlRuntime.class,
                    JndiSqlRuntime.NewTransaction.class,
                    SqlInterceptor.class,
                    SqlCallInterceptor.class,
                    SqlAttemptInterceptor.class,
                    InnerTransactionInterceptor.class));
        }
        if (Server.has("jakarta.enterprise.event.Shutdown")) {
            beans.add(EarlyStop.class);
        }
        beans.forEach(type -> discovery.addAnnotatedType(type, type.getName()));
    }

    void bindInterceptors(@Observes @WithAnnotations(Incoming.class) ProcessAnnotatedType<?> type) {
        type.configureAnnotatedType()
                .filterMethods(method ->
                        !MethodChannels.incoming(method.getJavaMember()).isEmpty())
                .forEach(method -> {
                    if (Signatures.mapsPayloads(method.getAnnotated().getJavaMember())) {
                        method.add(new ResultLiteral());
                    }
                    if (isTransactional(method.getAnnotated())) {
                        method.add(new SqlLiteral());
                    }
                });
    }

    private static boolean isTransactional(AnnotatedMethod<?> method) {
        return Stream.concat(method.getAnnotations().stream(), method.getDeclaringType().getAnnotations().stream())
                .anyMatch(annotation -> annotation.annotationType().getName().equals(TRANSACTIONAL));
    }

    private static final class ResultLiteral extends AnnotationLiteral<ResultInterceptor.Binding>
            implements ResultInterceptor.Binding {}

    private static final class SqlLiteral extends AnnotationLiteral<SqlInterceptor.Binding>
            implements SqlInterceptor.Binding {}
}
