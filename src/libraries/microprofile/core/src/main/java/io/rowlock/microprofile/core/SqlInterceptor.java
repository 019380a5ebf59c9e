package io.rowlock.microprofile.core;

import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.sql.SqlMethods;
import io.rowlock.connector.sql.SqlRuntime;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Any;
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

/** Joins the transaction of an {@code @Incoming} method, just inside the interceptor of {@code @Transactional}. See {@link SqlMethods}. */
@Interceptor
@SqlInterceptor.Binding
@Priority(SqlMethods.TRANSACTION_PRIORITY)
public class SqlInterceptor {

    /** {@link ConnectorExtension} adds this to the methods. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Binding {}

    @Inject
    @Any
    RowlockConnector connector;

    @Inject
    SqlRuntime runtime;

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        Delivery delivery = Delivery.to(invocation.getMethod());
        return connector.sqlMethods().inTransaction(runtime, invocation, delivery == null ? null : delivery.message);
    }
}
