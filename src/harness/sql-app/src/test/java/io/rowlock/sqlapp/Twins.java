package io.rowlock.sqlapp;

import com.arjuna.ats.jta.transaction.Transaction;
import io.quarkus.arc.Arc;
import io.quarkus.narayana.jta.runtime.TransactionConfiguration;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import io.smallrye.reactive.messaging.OutgoingInterceptor;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;

/** Pairs of methods that differ only in the attributes of their channels. A record's value selects what happens. */
@Singleton
@SuppressWarnings("NullAway.Init")
class Twins {

    private static final Map<String, List<String>> EVENTS = new ConcurrentHashMap<>();

    /** What the application has seen for one scenario of a channel. */
    static List<String> events(String origin) {
        return EVENTS.computeIfAbsent(origin, any -> new CopyOnWriteArrayList<>());
    }

    static class Tolerated extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    record Booked(String origin) {}

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Tenant {}

    /** Sets the tenant in the transaction, and then filters, recovers or changes the result. */
    @Interceptor
    @Tenant
    @Priority(Interceptor.Priority.APPLICATION)
    static class TenantInterceptor {
        @AroundInvoke
        @Nullable
        Object intercept(InvocationContext call) throws Exception {
            sql("SELECT set_config('app.tenant', 'acme', true)");
            if (call.getParameters()[0].equals("filtered")) {
                return Ticket.create(origin(call), "by the interceptor");
            }
            try {
                Ticket result = (Ticket) call.proceed();
                result.text += " signed";
                return result;
            } catch (UnsupportedOperationException e) {
                return Ticket.create(origin(call), "recovered");
            }
        }
    }

    /** Runs outside the transaction, like those for security and tracing. */
    @Interceptor
    @Tenant
    @Priority(100)
    static class OuterInterceptor {
        @AroundInvoke
        @Nullable
        Object intercept(InvocationContext call) throws Exception {
            Object result = call.proceed();
            events(origin(call)).add("returned " + (result instanceof Ticket ticket ? ticket.text : result));
            return result;
        }
    }

    /** Adds a header to the records of all channels. */
    @Singleton
    static class Stamp implements OutgoingInterceptor {
        @Override
        public Message<?> beforeMessageSend(Message<?> message) {
            return message.addMetadata(OutgoingKafkaRecordMetadata.builder()
                    .withHeaders(List.of(new RecordHeader("stamp", null)))
                    .build());
        }

        @Override
        public void onMessageAck(Message<?> message) {
            if (message.getPayload() instanceof Ticket ticket) {
                events("acks of " + ticket.origin).add(ticket.text);
            }
        }

        @Override
        public void onMessageNack(Message<?> message, Throwable failure) {
            if (message.getPayload() instanceof Ticket ticket) {
                events("nacks of " + ticket.origin).add(ticket.text);
            }
        }
    }

    @Inject
    Event<Booked> booked;

    @Inject
    TransactionManager transactions;

    @Incoming("work-plain")
    @Outgoing("work-plain-out")
    @Transactional(dontRollbackOn = Tolerated.class)
    @Tenant
    Ticket workPlain(String scenario) throws SystemException {
        return run("work-plain", scenario);
    }

    @Incoming("work-once")
    @Outgoing("work-once-out")
    @Transactional(dontRollbackOn = Tolerated.class)
    @Tenant
    Ticket workOnce(String scenario) throws SystemException {
        return run("work-once", scenario);
    }

    @Incoming("again-plain")
    @Outgoing("again-plain-out")
    @Transactional
    @Tenant
    @Retry(jitter = 0)
    Ticket againPlain(String scenario) throws SystemException {
        return run("again-plain", scenario);
    }

    @Incoming("again-once")
    @Outgoing("again-once-out")
    @Transactional
    @Tenant
    @Retry(jitter = 0)
    Ticket againOnce(String scenario) throws SystemException {
        return run("again-once", scenario);
    }

    @Incoming("guarded-plain")
    @Outgoing("guarded-plain-out")
    @Transactional
    @Retry(jitter = 0)
    @Timeout(600_000)
    @CircuitBreaker
    Ticket guardedPlain(String scenario) throws SystemException {
        return run("guarded-plain", scenario);
    }

    @Incoming("guarded-once")
    @Outgoing("guarded-once-out")
    @Transactional
    @Retry(jitter = 0)
    @Timeout(600_000)
    @CircuitBreaker
    Ticket guardedOnce(String scenario) throws SystemException {
        return run("guarded-once", scenario);
    }

    @Incoming("limited-plain")
    @Outgoing("limited-plain-out")
    @Transactional
    @TransactionConfiguration(timeout = 777)
    @Retry(jitter = 0)
    Ticket limitedPlain(String scenario) throws SystemException {
        return run("limited-plain", scenario);
    }

    @Incoming("limited-once")
    @Outgoing("limited-once-out")
    @Transactional
    @TransactionConfiguration(timeout = 777)
    @Retry(jitter = 0)
    Ticket limitedOnce(String scenario) throws SystemException {
        return run("limited-once", scenario);
    }

    private Ticket run(String channel, String scenario) throws SystemException {
        String origin = channel + " " + scenario;
        boolean isFirst = events(origin).isEmpty();
        events(origin)
                .add("timeout " + ((Transaction) transactions.getTransaction()).getTimeout() + ", request "
                        + Arc.container().requestContext().isActive());
        if (scenario.equals("flaky") && isFirst) {
            throw new IllegalStateException("not yet");
        }
        Ticket ticket = Ticket.create(origin, "new");
        Ticket.flush();
        ticket.text = "of '" + sql("SELECT coalesce(current_setting('app.tenant', true), '')") + "'";
        if (scenario.equals("written twice") && isFirst) {
            throw new IllegalStateException("not yet");
        }
        booked.fire(new Booked(origin));
        switch (scenario) {
            case "unchecked" -> throw new IllegalStateException(scenario);
            case "tolerated" -> throw new Tolerated();
            case "recovered" -> throw new UnsupportedOperationException();
            case "deadlock" -> {
                if (isFirst) {
                    hideADeadlock();
                }
            }
            case "too long" -> ticket.text = "x".repeat(200);
            case "deferred" -> {
                ticket.seat = origin;
                Ticket.create(origin, "on the same seat").seat = origin;
            }
            default -> {}
        }
        return ticket;
    }

    void before(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Booked event) {
        events(event.origin()).add("before completion");
    }

    void success(@Observes(during = TransactionPhase.AFTER_SUCCESS) Booked event) {
        events(event.origin()).add("success");
    }

    void failure(@Observes(during = TransactionPhase.AFTER_FAILURE) Booked event) {
        events(event.origin()).add("failure");
    }

    /** Throws the exception from which the interceptor recovers. */
    private static void hideADeadlock() {
        try {
            Ticket.getEntityManager()
                    .createNativeQuery("DO $$ BEGIN RAISE deadlock_detected; END $$")
                    .executeUpdate();
        } catch (PersistenceException e) {
            throw new UnsupportedOperationException(e);
        }
    }

    private static String origin(InvocationContext call) {
        return call.getMethod().getAnnotation(Incoming.class).value() + " " + call.getParameters()[0];
    }

    private static Object sql(String query) {
        return Ticket.getEntityManager().createNativeQuery(query).getSingleResult();
    }
}
