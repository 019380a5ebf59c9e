package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.sql.SqlMethods;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** Runs inside {@code @Retry}, for each attempt of a {@code @Transactional} {@code @Incoming} method. See {@link SqlMethods}. */
@Interceptor
@SqlMethodInterceptor.Binding
@Priority(SqlMethods.ATTEMPT_PRIORITY)
public class SqlAttemptInterceptor {

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return SqlMethods.aroundAttempt(invocation);
    }
}
