package io.rowlock.spring.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.spring.OutboxTemplate;
import io.rowlock.sql.InstallScript;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.hibernate.annotations.UpdateTimestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.support.micrometer.KafkaRecordSenderContext;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The outbox in applications that have their own settings. */
@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class OutboxApplicationTest {
    private final EmbeddedBroker broker;
    private final Applications applications;

    @Autowired
    OutboxApplicationTest(EmbeddedBroker broker, JdbcConnectionDetails database) {
        this.broker = broker;
        this.applications = new Applications(broker, database);
    }

    @AfterEach
    void closePools() {
        applications.close();
    }

    private static OutboxTemplate<String, String> outbox(DataSource dataSource) {
        return new OutboxTemplate<>(dataSource, new StringSerializer(), new StringSerializer());
    }

    private static void afterCommit(TransactionTemplate transactions, Runnable callback) {
        transactions.executeWithoutResult(
                status -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        callback.run();
                    }
                }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSendOutsideAnOpenTransactionOfItsDataSourceFails(boolean autoCommit) {
        DataSource pool = applications.pool(applications.url(), autoCommit);
        OutboxTemplate<String, String> outbox = outbox(pool);
        String topic = "late-" + autoCommit;
        Runnable send = () -> outbox.send(topic, "lost");
        applications
                .runner()
                .withBean("own", PlatformTransactionManager.class, () -> new JdbcTransactionManager(pool))
                .withBean(
                        "other",
                        PlatformTransactionManager.class,
                        () -> new JdbcTransactionManager(applications.pool(applications.url(), true)))
                .run(context -> {
                    PlatformTransactionManager own = context.getBean("own", PlatformTransactionManager.class);
                    TransactionTemplate joining = new TransactionTemplate(own);
                    TransactionTemplate other =
                            new TransactionTemplate(context.getBean("other", PlatformTransactionManager.class));
                    assertRejected(() -> afterCommit(joining, send));
                    assertRejected(() -> afterCommit(joining, () -> outbox.cancel("id")));
                    assertRejected(
                            () -> afterCommit(joining, () -> joining.executeWithoutResult(status -> send.run())));
                    assertRejected(() -> afterCommit(new TransactionTemplate(new JdbcTransactionManager(pool)), send));
                    assertRejected(() -> other.executeWithoutResult(status -> {
                        new JdbcTemplate(pool).execute("SELECT 1");
                        send.run();
                    }));

                    TransactionTemplate separate = new TransactionTemplate(own);
                    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
                    afterCommit(joining, () -> separate.executeWithoutResult(status -> outbox.send(topic, "sent")));
                });

        assertThat(TestApplication.readUntil(broker, topic, "sent"::equals)).hasSize(1);
    }

    private static void assertRejected(Runnable action) {
        assertThatThrownBy(action::run).isInstanceOf(IllegalTransactionStateException.class);
    }

    @Entity(name = "stock")
    static class Stock {
        @Id
        int id;

        int amount;

        @Version
        int version;

        @UpdateTimestamp
        Instant changed = Instant.EPOCH;

        @Transient
        Runnable onUpdate = () -> {};

        @PostUpdate
        void updated() {
            onUpdate.run();
        }
    }

    static class Jpa {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
            return AdvisedApplication.entities(dataSource, Stock.class);
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }
    }

    @Test
    void anEntityHasTheVersionAndTheTimestampOfItsRow(@Autowired JdbcTemplate jdbc) {
        jdbc.execute("""
                CREATE TABLE stock (id int, amount int, version int, changed timestamptz);
                INSERT INTO stock VALUES (1, 0, 0, 'epoch')""");
        applications.runner().withUserConfiguration(Jpa.class).run(context -> {
            OutboxTemplate<String, Stock> outbox = new OutboxTemplate<>(
                    context.getBean(DataSource.class),
                    new StringSerializer(),
                    (topic, stock) -> (stock.version + " " + stock.changed).getBytes(UTF_8));
            EntityManager entities =
                    SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                Stock stock = entities.find(Stock.class, 1);
                stock.amount++;
                stock.onUpdate = () -> outbox.send("stock-callbacks", stock);
                outbox.send("stock", stock);
            });
        });

        String row = "1 "
                + requireNonNull(jdbc.queryForObject("SELECT changed FROM stock WHERE version = 1", Timestamp.class))
                        .toInstant();
        for (String topic : new String[] {"stock", "stock-callbacks"}) {
            assertThat(TestApplication.readUntil(broker, topic, any -> true))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(row);
        }
    }

    /** Selects partition 0 only if it sees all partitions. Kafka's default selects another one for the test's key. */
    public static final class Plugin implements Partitioner, ProducerInterceptor<String, String> {
        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
            return cluster.availablePartitionsForTopic(topic).size() - 7;
        }

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            record.headers().add("tenant", "acme".getBytes(UTF_8));
            return record;
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    /** Appends its header, as Spring Kafka 3 does for a tracer. */
    private static final class AppendingTracer implements ObservationHandler<KafkaRecordSenderContext> {
        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof KafkaRecordSenderContext;
        }

        @Override
        public void onStart(KafkaRecordSenderContext sender) {
            sender.getRecord().headers().add(HeaderTracer.HEADER, "own".getBytes(UTF_8));
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void aForwardedRecordPassesThePartitionerAndTheInterceptorsAndHasOneTrace() {
        broker.createTopic("forwarded", 7);
        ObservationRegistry observations = ObservationRegistry.create();
        observations.observationConfig().observationHandler(new AppendingTracer());
        ProducerRecord<String, String> record = new ProducerRecord<>("forwarded", "key", "value");
        record.headers().add(HeaderTracer.HEADER, "received".getBytes(UTF_8));
        assertThat(Utils.toPositive(Utils.murmur2("key".getBytes(UTF_8))) % 7).isNotZero();

        applications
                .runner()
                .withBean(ObservationRegistry.class, () -> observations)
                .withPropertyValues(
                        "spring.kafka.template.observation-enabled=true",
                        "spring.kafka.producer.properties.partitioner.class=" + Plugin.class.getName(),
                        "spring.kafka.producer.properties.interceptor.classes=" + Plugin.class.getName())
                .run(context -> context.getBean(TransactionTemplate.class)
                        .executeWithoutResult(
                                status -> context.getBean(OutboxTemplate.class).send(record)));

        Header[] headers = TestApplication.readUntil(broker, "forwarded", "value"::equals)
                .get(0)
                .headers()
                .toArray();
        assertThat(headers)
                .extracting(header -> header.key() + "=" + new String(header.value(), UTF_8))
                .containsExactly("traceparent=own", "tenant=acme");
    }

    @Test
    void anOutboxThatNobodyRelaysHasHealthDataAndAMetric(@Qualifier("rowlockHealthIndicator") HealthIndicator relayed)
            throws SQLException {
        String url = applications.createDatabase("unattached");
        try (Connection connection = applications.pool(url, true).getConnection()) {
            InstallScript.install(connection);
        }
        applications.runner().withPropertyValues("spring.datasource.url=" + url).run(context -> {
            context.getBean(OutboxTemplate.class);
            HealthIndicator health = context.getBean(HealthIndicator.class);
            MeterRegistry meters = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(meters);

            Wait.await("the health data")
                    .untilAsserted(() -> assertThat(requireNonNull(health.health(true))
                                    .getDetails()
                                    .toString())
                            .contains("No node relays the outbox of outboxTemplate"));
            assertThat(requireNonNull(health.health()).getStatus()).isEqualTo(Status.UP);
            assertThat(meters.get("rowlock.database.unserved").gauge().value()).isPositive();
        });
        assertThat(requireNonNull(relayed.health()).getDetails()).isEmpty();
    }
}
