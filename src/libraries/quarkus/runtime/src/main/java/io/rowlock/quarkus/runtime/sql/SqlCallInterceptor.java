package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.sql.SqlMethods;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** The outermost interceptor of a {@code @Transactional} {@code @Incoming} method. See {@link SqlMethods}. */
@Interceptor
@SqlMethodInterceptor.Binding
@Priority(SqlMethods.CALL_PRIORITY)
public class SqlCallInterceptor {

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return SqlMethods.aroundCall(invocation);
    }
}
