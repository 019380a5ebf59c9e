package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.sql.SqlMethods;
import io.rowlock.connector.sql.SqlRuntime;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Any;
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
@SqlMethodInterceptor.Binding
@Priority(SqlMethods.TRANSACTION_PRIORITY)
public class SqlMethodInterceptor {

    /** The build adds this to the methods. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Binding {}

    private final RowlockConnector connector;
    private final SqlRuntime runtime;

    SqlMethodInterceptor(@Any RowlockConnector connector, SqlRuntime runtime) {
        this.connector = connector;
        this.runtime = runtime;
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return connector.sqlMethods().inTransaction(runtime, invocation);
    }
}
