package io.rowlock.spring.listener;

import io.rowlock.spring.listener.Delivery.Claim;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Joins the transaction that Spring starts for a listener's method, with advice on both sides of Spring's interceptor. All other advice
 * keeps its place. Without a proxy that can take advice, as with AspectJ's weaving, it starts a transaction that the method joins.
 * Thread-safe.
 */
@SuppressWarnings("ThreadLocalUsage") // A delivery belongs to one listener, and is removed when it ends.
final class ListenerTransaction {

    private final TransactionAttribute attribute;
    private final PlatformTransactionManager manager;
    private final PositionStore store;

    /** Null if the proxy starts the transaction. */
    private final @Nullable TransactionTemplate ownTransactions;

    // Each is empty while its advice runs, so that a nested call of the method passes through.
    private final ThreadLocal<Delivery> beforeInterceptor = new ThreadLocal<>();
    private final ThreadLocal<Delivery> behindInterceptor = new ThreadLocal<>();

    ListenerTransaction(BeanFactory beans, ListenerMethods methods, TransactionAttribute attribute) {
        this.attribute = attribute;
        TransactionAdvice advice =
                TransactionAdvice.of(methods.bean(), methods.methods().get(0));
        this.manager = manager(beans, methods, advice);
        this.store = new PositionStore(beans, manager);
        if (advice != null
                && !advice.proxy().isFrozen()
                && methods.methods().stream().allMatch(ListenerTransaction::canBeProxied)) {
            this.ownTransactions = null;
            int index = advice.proxy().indexOf(advice.advisor());
            advice.proxy().addAdvisor(index + 1, advisor(methods, this::insideTransaction));
            advice.proxy().addAdvisor(index, advisor(methods, this::aroundTransaction));
        } else {
            if (attribute.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRED) {
                throw methods.rejection("it has no transactional proxy, and a propagation other than REQUIRED");
            }
            if (methods.namesAnErrorHandler()) {
                throw methods.rejection("it has no transactional proxy, so its errorHandler would run inside the"
                        + " failed transaction; use a CommonErrorHandler");
            }
            this.ownTransactions = new TransactionTemplate(manager, attribute);
        }
    }

    private static boolean canBeProxied(Method method) {
        return (method.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC)) == 0;
    }

    /** Spring's choice depends on qualifiers, on a {@code TransactionManagementConfigurer} and on the primary bean. */
    private static PlatformTransactionManager manager(
            BeanFactory beans, ListenerMethods methods, @Nullable TransactionAdvice advice) {
        TransactionInterceptor interceptor = advice == null ? new TransactionInterceptor() : advice.interceptor();
        if (advice == null) {
            interceptor.setBeanFactory(beans);
        }
        Method choice = Objects.requireNonNull(ReflectionUtils.findMethod(
                TransactionAspectSupport.class,
                "determineTransactionManager",
                TransactionAttribute.class,
                Class.class));
        ReflectionUtils.makeAccessible(choice);
        if (ReflectionUtils.invokeMethod(choice, interceptor, methods.transaction(), methods.type())
                instanceof PlatformTransactionManager manager) {
            return manager;
        }
        throw methods.rejection("its transaction manager is reactive");
    }

    private static Advisor advisor(ListenerMethods methods, MethodInterceptor advice) {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
        advisor.setMappedNames(methods.methods().stream().map(Method::getName).toArray(String[]::new));
        return advisor;
    }

    PositionStore store() {
        return store;
    }

    /** Begins a transaction that several calls of the method join. */
    TransactionStatus begin() {
        return manager.getTransaction(attribute);
    }

    void commit(TransactionStatus status) {
        manager.commit(status);
    }

    void rollBack(TransactionStatus status) {
        manager.rollback(status);
    }

    /** Calls the listener, and runs {@code claims} in each transaction of its method. Throws only errors. */
    Delivery deliver(int records, Supplier<Claim> claims, Runnable listener) {
        Delivery delivery = new Delivery(store, records, claims);
        TransactionTemplate own = ownTransactions;
        if (own != null) {
            Delivery.Step<RuntimeException> method = () -> {
                listener.run();
                return null;
            };
            delivery.run(() -> delivery.aroundTransaction(() -> {
                own.executeWithoutResult(status -> delivery.insideTransaction(status, any -> false, method));
                return null;
            }));
            return delivery;
        }
        beforeInterceptor.set(delivery);
        try {
            delivery.run(listener);
        } finally {
            beforeInterceptor.remove();
        }
        return delivery;
    }

    private @Nullable Object aroundTransaction(MethodInvocation call) throws Throwable {
        Delivery delivery = beforeInterceptor.get();
        if (delivery == null) {
            return call.proceed();
        }
        beforeInterceptor.remove();
        behindInterceptor.set(delivery);
        try {
            return delivery.aroundTransaction(call::proceed);
        } finally {
            behindInterceptor.remove();
            beforeInterceptor.set(delivery);
        }
    }

    private @Nullable Object insideTransaction(MethodInvocation call) throws Throwable {
        Delivery delivery = behindInterceptor.get();
        if (delivery == null) {
            return call.proceed();
        }
        behindInterceptor.remove();
        return delivery.insideTransaction(
                TransactionAspectSupport.currentTransactionStatus(), this::commitsDespite, call::proceed);
    }

    /** Only {@code noRollbackFor} counts. Spring's default for a checked exception would commit half of the work with the position. */
    private boolean commitsDespite(Throwable failure) {
        return !attribute.rollbackOn(failure)
                && attribute instanceof RuleBasedTransactionAttribute rules
                && rules.getRollbackRules().stream()
                        .anyMatch(rule -> rule instanceof NoRollbackRuleAttribute && rule.getDepth(failure) >= 0);
    }
}
