package io.rowlock.microprofileapp;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Returns an entity to an outbox, through an interceptor of the application. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class Customers {

    /** Fired in the transaction. */
    public record Renamed() {}

    /** Binds {@link Signature}. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    /** Changes the entity after the method has returned it. */
    @Interceptor
    @Signed
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Signature {
        @AroundInvoke
        Object intercept(InvocationContext call) throws Exception {
            Customer customer = (Customer) call.proceed();
            customer.rename(call.getParameters()[0] + " signed");
            return customer;
        }
    }

    @PersistenceContext
    EntityManager entities;

    @Inject
    Event<Renamed> renamed;

    @Inject
    @Channel("late")
    Emitter<String> late;

    @Incoming("names")
    @Outgoing("customers")
    @Transactional
    @Signed
    public Customer rename(String name) {
        Customer customer = entities.find(Customer.class, 1);
        customer.rename(name);
        renamed.fire(new Renamed());
        return customer;
    }

    void afterSuccess(@Observes(during = TransactionPhase.AFTER_SUCCESS) Renamed event) {
        try {
            late.send("after the commit").toCompletableFuture().join();
        } catch (IllegalStateException e) {
            System.getLogger(Customers.class.getName())
                    .log(System.Logger.Level.INFO, "The late send is rejected: " + e.getMessage());
        }
    }
}
