package io.rowlock.spring.listener;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** The interceptor with which a bean's proxy starts the transaction of a method. */
record TransactionAdvice(
        Advised proxy, Advisor advisor, TransactionInterceptor interceptor, TransactionAttribute attribute) {

    /** Returns null if no proxy of the bean makes the method transactional. */
    static @Nullable TransactionAdvice of(@Nullable Object bean, Method method) {
        for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(each)) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor.getAdvice() instanceof TransactionInterceptor interceptor) {
                    TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
                    TransactionAttribute attribute = source == null
                            ? null
                            : source.getTransactionAttribute(method, AopUtils.getTargetClass(proxy));
                    if (attribute != null) {
                        return new TransactionAdvice(proxy, advisor, interceptor, attribute);
                    }
                }
            }
        }
        return null;
    }

    /** Returns the application's advice that runs before the method's transaction begins. */
    static Stream<Advice> before(@Nullable Object bean, Method method) {
        Class<?> type = bean == null ? Object.class : AopProxyUtils.ultimateTargetClass(bean);
        return Stream.iterate(bean, Advised.class::isInstance, AopProxyUtils::getSingletonTarget)
                .flatMap(proxy -> Arrays.stream(((Advised) proxy).getAdvisors()))
                .takeWhile(advisor -> !(advisor.getAdvice() instanceof TransactionInterceptor))
                .filter(advisor -> !(advisor instanceof PointcutAdvisor some)
                        || some.getPointcut().getMethodMatcher().matches(method, type))
                .map(Advisor::getAdvice)
                .filter(advice -> !(advice instanceof ExposeInvocationInterceptor)
                        && !advice.getClass().getName().startsWith(ListenerTransaction.class.getName()));
    }
}
