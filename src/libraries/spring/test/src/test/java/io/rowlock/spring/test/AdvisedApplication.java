package io.rowlock.spring.test;

import io.rowlock.spring.OutboxTemplate;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.listener.adapter.RecordFilterStrategy;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.backoff.FixedBackOff;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/**
 * One method with all that Spring can put around it. The groups {@code without}, {@code once} and {@code inboxed} call it, each for the
 * topic of its name. A record's value selects what happens, and each step is traced.
 */
@EnableResilientMethods(proxyTargetClass = true)
@EnableTransactionManagement(order = 10, proxyTargetClass = true)
@Import({AdvisedApplication.Listener.class, AdvisedApplication.Outer.class, AdvisedApplication.Inner.class})
class AdvisedApplication {
    /** The steps by group and value. */
    static final Map<String, List<String>> TRACES = new ConcurrentHashMap<>();

    static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    static List<String> trace(Object value) {
        return TRACES.computeIfAbsent(
                KafkaUtils.getConsumerGroupId() + " " + value, any -> new CopyOnWriteArrayList<>());
    }

    static final class Tenants extends AbstractRoutingDataSource {
        Tenants(DataSource standard, Map<Object, Object> others) {
            setDefaultTargetDataSource(standard);
            setTargetDataSources(others);
            initialize();
        }

        @Override
        protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
        }
    }

    @Entity(name = "note")
    static class Note {
        @Id
        UUID id = UUID.randomUUID();

        @Column(length = 40)
        String text = "";
    }

    static LocalContainerEntityManagerFactoryBean entities(DataSource dataSource, Class<?> entity) {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(dataSource);
        factory.setManagedTypes(PersistenceManagedTypes.of(entity.getName()));
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        return factory;
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
        return entities(dataSource, Note.class);
    }

    /** The configurer overrules it. */
    @Bean
    @Primary
    JdbcTransactionManager unusedManager(DataSource dataSource) {
        return new JdbcTransactionManager(dataSource);
    }

    @Bean
    JpaTransactionManager jpaManager(EntityManagerFactory entities) {
        return new JpaTransactionManager(entities);
    }

    @Bean
    TransactionManagementConfigurer choice(JpaTransactionManager manager) {
        return () -> manager;
    }

    @Bean
    DefaultErrorHandler deadLetters(KafkaTemplate<?, ?> kafka) {
        return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka), new FixedBackOff(0, 0));
    }

    @Bean
    KafkaListenerErrorHandler forgiving() {
        return (message, failure) -> {
            if (!message.getPayload().equals("forgiven")) {
                throw failure;
            }
            return "forgiven";
        };
    }

    @Bean
    RecordFilterStrategy<Object, Object> filter() {
        return record -> record.value().equals("filtered");
    }

    @Bean
    RecordInterceptor<Object, Object> interceptor() {
        return (ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) -> {
            trace(record.value()).add("interceptor");
            return record;
        };
    }

    @Bean
    KafkaListenerConfigurer validation() {
        return registrar -> registrar.setValidator(Validator.forInstanceOf(String.class, (value, errors) -> {
            if (value.equals("invalid")) {
                errors.reject("invalid");
            }
        }));
    }

    private static String state() {
        return TransactionSynchronizationManager.isActualTransactionActive() ? "inside" : "outside";
    }

    @Aspect
    @Order(0)
    static class Outer {
        @Around("execution(* handle(String)) && args(value)")
        @Nullable
        Object around(ProceedingJoinPoint call, String value) throws Throwable {
            trace(value).add("aspect " + state());
            TENANT.set(value);
            try {
                return value.equals("skipped") ? null : call.proceed();
            } catch (RuntimeException e) {
                trace(value).add("caught " + e.getClass().getSimpleName());
                if (value.matches("swallowed|disconnects")) {
                    return null;
                }
                throw e;
            } finally {
                TENANT.remove();
            }
        }
    }

    @Aspect
    @Order(20)
    static class Inner {
        @Around("execution(* handle(String)) && args(value)")
        Object around(ProceedingJoinPoint call, String value) throws Throwable {
            trace(value).add("aspect " + state());
            return call.proceed();
        }
    }

    record Handled(String value) {}

    static class Listener {
        private final EntityManager entities;
        private final JdbcTemplate jdbc;
        private final ApplicationEventPublisher events;
        private final OutboxTemplate<String, String> outbox;

        Listener(
                EntityManagerFactory entities,
                JdbcTemplate jdbc,
                ApplicationEventPublisher events,
                OutboxTemplate<String, String> outbox) {
            this.entities = SharedEntityManagerCreator.createSharedEntityManager(entities);
            this.jdbc = jdbc;
            this.events = events;
            this.outbox = outbox;
        }

        @KafkaListener(
                id = "without",
                topics = "without",
                errorHandler = "forgiving",
                properties = "rowlock.exactly-once=false")
        @KafkaListener(id = "once", topics = "once", errorHandler = "forgiving")
        @KafkaListener(
                id = "inboxed",
                topics = "inboxed",
                errorHandler = "forgiving",
                properties = {
                    "rowlock.inbox=true",
                    "rowlock.inbox.max-attempts=1",
                    "rowlock.inbox.dead-letter-topic=inboxed-dlt"
                })
        @Retryable(includes = ArithmeticException.class, delay = 1)
        @Transactional(
                propagation = Propagation.REQUIRES_NEW,
                isolation = Isolation.REPEATABLE_READ,
                timeout = 600,
                noRollbackFor = UnsupportedOperationException.class)
        public void handle(@Payload @Validated String value) throws IOException {
            List<String> trace = trace(value);
            boolean isFirstAttempt = !trace.contains("method");
            trace.add("method");
            Note note = new Note();
            note.text = KafkaUtils.getConsumerGroupId() + " " + value.repeat(value.equals("too long") ? 10 : 1);
            entities.persist(note);
            events.publishEvent(new Handled(value));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    if (value.equals("sends late")) {
                        outbox.send("never", value);
                    }
                }
            });
            switch (value) {
                case "attributes" -> trace.add(attributes());
                case "retried" -> {
                    if (isFirstAttempt) {
                        throw new ArithmeticException();
                    }
                }
                case "fails", "swallowed", "forgiven", "last" -> throw new IllegalArgumentException();
                case "disconnects" -> {
                    if (isFirstAttempt) {
                        jdbc.execute("SELECT pg_terminate_backend(pg_backend_pid())");
                    }
                }
                case "kept" -> throw new UnsupportedOperationException();
                case "checked" -> throw new IOException();
                case "rollback-only" ->
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                default -> {}
            }
        }

        private String attributes() {
            ConnectionHolder connection = (ConnectionHolder)
                    TransactionSynchronizationManager.getResource(Objects.requireNonNull(jdbc.getDataSource()));
            return jdbc.queryForObject("SHOW transaction_isolation", String.class)
                    + ", timeout " + Objects.requireNonNull(connection).hasTimeout()
                    + ", new "
                    + TransactionAspectSupport.currentTransactionStatus().isNewTransaction()
                    + ", "
                    + String.valueOf(TransactionSynchronizationManager.getCurrentTransactionName())
                            .replaceAll(".*\\$", "");
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void beforeCommit(Handled event) {
            trace(event.value()).add("before commit");
        }

        @TransactionalEventListener
        public void afterCommit(Handled event) {
            try {
                outbox.send("never", event.value());
            } catch (IllegalTransactionStateException e) {
                trace(event.value()).add("after commit");
            }
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        public void afterRollback(Handled event) {
            trace(event.value()).add("after rollback");
        }
    }
}
