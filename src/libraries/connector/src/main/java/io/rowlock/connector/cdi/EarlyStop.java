package io.rowlock.connector.cdi;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.inject.Any;
import jakarta.interceptor.Interceptor;

/**
 * Stops the incoming channels before anything that their methods use. Quarkus closes Hibernate and the worker pools before the connector's
 * own bean ends. It is a bean of its own, because its event needs CDI 4.
 */
@Dependent
public class EarlyStop {

    void stop(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) Shutdown event, @Any RowlockConnector connector) {
        connector.closeIncoming();
    }
}
