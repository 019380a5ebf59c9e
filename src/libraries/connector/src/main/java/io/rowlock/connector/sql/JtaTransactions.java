package io.rowlock.connector.sql;

import io.rowlock.connector.compat.Members;
import jakarta.enterprise.inject.Stereotype;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a {@link SqlRuntime} that is the same wherever there is JTA. */
public abstract class JtaTransactions implements SqlRuntime {

    /** Their interceptors keep no state in a transaction. */
    private static final Pattern FRAMEWORKS = Pattern.compile(
            "(jakarta|org\\.eclipse\\.microprofile|io\\.(micrometer|opentelemetry|quarkus|smallrye))\\..*");

    protected abstract TransactionSynchronizationRegistry registry();

    @Override
    public boolean isTransactional(Method method) {
        Transactional effective = transactional(method);
        return effective != null && (effective.value() == TxType.REQUIRED || effective.value() == TxType.REQUIRES_NEW);
    }

    private static @Nullable Transactional transactional(Method method) {
        Transactional own = method.getAnnotation(Transactional.class);
        return own == null ? method.getDeclaringClass().getDeclaredAnnotation(Transactional.class) : own;
    }

    private static Class<?>[] dontRollbackOn(Method method) {
        Transactional effective = transactional(method);
        return effective == null ? new Class<?>[0] : effective.dontRollbackOn();
    }

    @Override
    public boolean commitsAfter(Method method, Exception failure) {
        return Arrays.stream(dontRollbackOn(method)).anyMatch(type -> type.isInstance(failure));
    }

    @Override
    public boolean isCustomized(Method method) {
        Class<?> bean = method.getDeclaringClass();
        return dontRollbackOn(method).length > 0
                || Stream.of(method.getAnnotations(), bean.getAnnotations())
                        .flatMap(Arrays::stream)
                        .anyMatch(each -> customizes(each.annotationType()))
                || Members.of(bean::getDeclaredMethods).anyMatch(each -> each.isAnnotationPresent(AroundInvoke.class));
    }

    private static boolean customizes(Class<? extends Annotation> type) {
        if (type == Interceptors.class || type.getSimpleName().equals("TransactionConfiguration")) {
            return true;
        }
        return !FRAMEWORKS.matcher(type.getName()).matches()
                && (type.isAnnotationPresent(InterceptorBinding.class)
                        || (type.isAnnotationPresent(Stereotype.class)
                                && Arrays.stream(type.getAnnotations())
                                        .anyMatch(each -> customizes(each.annotationType()))));
    }

    @Override
    public boolean isOpen() {
        return registry().getTransactionStatus() == Status.STATUS_ACTIVE || isRollbackOnly();
    }

    @Override
    public void setRollbackOnly() {
        if (registry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            registry().setRollbackOnly();
        }
    }

    @Override
    public boolean isRollbackOnly() {
        return registry().getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK;
    }

    @Override
    public boolean hasTimedOut() {
        int status = registry().getTransactionStatus();
        return status == Status.STATUS_ROLLING_BACK || status == Status.STATUS_ROLLEDBACK;
    }

    @Override
    public <T> @Nullable T resource(Class<T> type) {
        return type.cast(registry().getResource(type));
    }

    @Override
    public <T> void setResource(Class<T> type, T resource) {
        registry().putResource(type, resource);
    }

    @Override
    public void afterCompletion(Consumer<Boolean> listener) {
        registry().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                listener.accept(status == Status.STATUS_COMMITTED);
            }
        });
    }
}
