package io.rowlock.microprofile.core;

import io.rowlock.connector.sql.Rollbacks;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import org.jspecify.annotations.Nullable;

/** Notes the exception of a bean that joins an exactly-once method's transaction, for the dead letter. */
@Interceptor
@Transactional
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
public class InnerTransactionInterceptor {

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return Rollbacks.callInner(invocation::proceed);
    }
}
