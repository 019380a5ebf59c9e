package io.rowlock.quarkus.runtime.sql;

import io.quarkus.arc.InjectableInstance;
import io.quarkus.arc.WithCaching;
import io.quarkus.vertx.core.runtime.context.VertxContextSafetyToggle;
import io.rowlock.connector.sql.ReactiveDatabase;
import io.rowlock.positions.SqlWork;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.hibernate.reactive.mutiny.Mutiny;
import org.jspecify.annotations.Nullable;

/** Provides the connector with the transactions of Hibernate Reactive's default persistence unit. */
@Singleton
public class HibernateReactiveDatabase implements ReactiveDatabase {

    private static final String DEFAULT = "<default>";
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(1);

    /** With these, a method leaves the event loop or gets a transaction from elsewhere. */
    private static final Set<String> CONFLICTS =
            Set.of("Blocking", "RunOnVirtualThread", "Asynchronous", "Transactional");

    private final InjectableInstance<Mutiny.SessionFactory> factory;
    private final Context loop;
    private final @Nullable String datasource;
    private final AtomicBoolean isPrepared = new AtomicBoolean();

    HibernateReactiveDatabase(@WithCaching InjectableInstance<Mutiny.SessionFactory> factory, Vertx vertx) {
        this.factory = factory;
        loop = vertx.getOrCreateContext();
        datasource = ConfigProvider.getConfig()
                .getOptionalValue("quarkus.hibernate-orm.datasource", String.class)
                .filter(name -> !name.equals(DEFAULT))
                .orElse(null);
    }

    @Override
    public boolean uses(@Nullable String name) {
        return Objects.equals(name, datasource)
                && factory.isResolvable()
                && factory.getHandle().getBean().isActive();
    }

    @Override
    public void prepare() {
        if (!isPrepared.getAndSet(true)) {
            DevDatabase.prepare(
                    datasource,
                    script -> onOwnContext(() -> factory.get().withTransaction((session, transaction) -> {
                                HibernateTransaction own = HibernateTransaction.of(session, transaction);
                                return Uni.createFrom()
                                        .completionStage(own.query(DevDatabase.FIND)
                                                .thenCompose(found -> found.isEmpty()
                                                        ? own.connection()
                                                                .executeUnprepared(script)
                                                                .thenApply(done -> true)
                                                        : CompletableFuture.completedFuture(
                                                                (Boolean) found.get(0)[0])));
                            }))
                            .await()
                            .atMost(INSTALL_TIMEOUT));
        }
    }

    @Override
    public @Nullable String obstacle(Method method) {
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            return "cannot be intercepted. Make it neither private nor static";
        }
        return Stream.of(method.getAnnotations(), method.getDeclaringClass().getAnnotations())
                .flatMap(Arrays::stream)
                .filter(each -> CONFLICTS.contains(each.annotationType().getSimpleName()) || selectsOtherSession(each))
                .map(each ->
                        "must run on the event loop, in the managed session of the default persistence unit. Remove @"
                                + each.annotationType().getSimpleName() + ", or use a plain @WithTransaction")
                .findFirst()
                .orElse(null);
    }

    /** Panache is optional, and the members of its annotations depend on its version. Each selects a unit or a stateless session. */
    private static boolean selectsOtherSession(Annotation annotation) {
        if (!annotation.annotationType().getName().startsWith("io.quarkus.hibernate.reactive.panache.common.With")) {
            return false;
        }
        try {
            for (Method member : annotation.annotationType().getDeclaredMethods()) {
                if (!member.invoke(annotation).equals(member.getDefaultValue())) {
                    return true;
                }
            }
            return false;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + annotation, e);
        }
    }

    @Override
    public @Nullable Transaction current() {
        return Context.isOnEventLoopThread() && VertxContext.isOnDuplicatedContext()
                ? HibernateTransaction.current(factory.get())
                : null;
    }

    @Override
    public <T> Uni<T> inTransaction(Function<Transaction, Uni<T>> work) {
        return Uni.createFrom()
                .deferred(() -> factory.get()
                        .withTransaction(
                                (session, transaction) -> work.apply(HibernateTransaction.of(session, transaction))));
    }

    @Override
    public <T> Uni<T> inOwnTransaction(SqlWork<T> work) {
        return onOwnContext(() -> inTransaction(transaction -> Uni.createFrom().completionStage(work.on(transaction))));
    }

    /** A new context has no session, so the work cannot join the transaction of a message. */
    private <T> Uni<T> onOwnContext(Supplier<Uni<T>> work) {
        return Uni.createFrom().emitter(result -> {
            Context own = VertxContext.createNewDuplicatedContext(VertxContext.getRootContext(loop));
            VertxContextSafetyToggle.setContextSafe(own, true);
            own.runOnContext(nothing ->
                    Uni.createFrom().<T>deferred(work::get).subscribe().with(result::complete, result::fail));
        });
    }
}
