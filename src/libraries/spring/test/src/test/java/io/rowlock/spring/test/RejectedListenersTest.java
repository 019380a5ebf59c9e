package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.spring.RowlockAutoConfiguration;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class RejectedListenersTest {
    private final JdbcConnectionDetails database;
    private final ApplicationContextRunner application;

    @Autowired
    RejectedListenersTest(JdbcConnectionDetails database) {
        this.database = database;
        this.application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        RowlockAutoConfiguration.class))
                .withBean("swallow", KafkaListenerErrorHandler.class, () -> (message, failure) -> "ignored")
                .withBean(TaskScheduler.class, ThreadPoolTaskScheduler::new)
                .withPropertyValues(
                        "spring.kafka.bootstrap-servers=127.0.0.1:1",
                        "spring.kafka.listener.auto-startup=false",
                        "spring.datasource.url=" + database.getJdbcUrl(),
                        "spring.datasource.username=" + database.getUsername(),
                        "spring.datasource.password=" + database.getPassword());
    }

    static Stream<Arguments> listeners() {
        return Stream.of(
                Arguments.of(SwallowingErrors.class, "its errorHandler would run inside"),
                Arguments.of(BatchWithoutList.class, "it takes no list"),
                Arguments.of(InboxOfTwoTopics.class, "an inbox needs a group and one topic"),
                Arguments.of(Replying.class, "it returns a value"),
                Arguments.of(NewTransaction.class, "propagation other than REQUIRED"),
                Arguments.of(Asynchronous.class, "it is @Async"),
                Arguments.of(Acknowledging.class, "it takes an Acknowledgment"),
                Arguments.of(Assigning.class, "it assigns partitions itself"),
                Arguments.of(RetryTopics.class, "it has retry topics"));
    }

    @ParameterizedTest
    @MethodSource("listeners")
    void startFailsAndNamesTheCause(Class<?> listener, String cause) {
        assertRejected(application.withBean(listener), cause);
    }

    static Stream<Arguments> ungroupable() {
        return Stream.of(
                Arguments.of(Grouping.class, "records=0", "from 1 to 1000, not '0'"),
                Arguments.of(Grouping.class, "records=1001", "from 1 to 1000, not '1001'"),
                Arguments.of(Grouping.class, "other=rowlock.inbox=true", "without an inbox"),
                Arguments.of(Grouping.class, "other=rowlock.exactly-once=false", "only an exactly-once listener"),
                Arguments.of(Grouping.class, "spring.kafka.listener.type=batch", "a batch already has one transaction"),
                Arguments.of(Intercepted.class, "records=2", "RecordInterceptor would run inside"));
    }

    @ParameterizedTest
    @MethodSource("ungroupable")
    void recordsAreNotGroupedUnsafely(Class<?> listener, String property, String cause) {
        application
                .withBean(listener)
                .withPropertyValues(property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("cannot use rowlock.records-per-transaction")
                        .hasStackTraceContaining(cause));
    }

    static class Grouping {
        @KafkaListener(
                groupId = "g",
                topics = "t",
                properties = {"rowlock.records-per-transaction=${records:1000}", "${other:a=b}"})
        @Transactional
        public void on(List<String> value) {}
    }

    static class Intercepted extends Grouping implements RecordInterceptor<Object, Object> {
        @Override
        public ConsumerRecord<Object, Object> intercept(
                ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
            return record;
        }
    }

    @Test
    void kafkaTransactionsAreRejected() {
        assertRejected(
                application.withBean(Valid.class).withPropertyValues("spring.kafka.producer.transaction-id-prefix=tx"),
                "its container has a transaction manager");
    }

    @Test
    void databaseWithoutTheFunctionsIsRejected() {
        String url = database.getJdbcUrl().replaceFirst("/[^/]*$", "/template1");
        assertRejected(
                application.withBean(Valid.class).withPropertyValues("spring.datasource.url=" + url), "install-sql");
    }

    @Test
    void applicationStartsWhileItsDatabaseIsDown() {
        application
                .withBean(Valid.class)
                .withPropertyValues("spring.datasource.url=jdbc:postgresql://127.0.0.1:1/down")
                .run(context -> assertThat(context).hasNotFailed());
    }

    private static void assertRejected(ApplicationContextRunner application, String cause) {
        application.run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining("cannot be exactly-once")
                .hasStackTraceContaining(cause));
    }

    static class Replying {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional
        public String on(String value) {
            return value;
        }
    }

    static class NewTransaction {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void on(String value) {}
    }

    static class Asynchronous {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional
        @Async
        public void on(String value) {}
    }

    static class Acknowledging {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional
        public void on(String value, Acknowledgment acknowledgment) {}
    }

    static class Assigning {
        @KafkaListener(groupId = "g", topicPartitions = @TopicPartition(topic = "t", partitions = "0"))
        @Transactional
        public void on(String value) {}
    }

    static class RetryTopics {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional
        @RetryableTopic(autoCreateTopics = "false")
        public void on(String value) {}
    }

    static class SwallowingErrors {
        @KafkaListener(groupId = "g", topics = "t", errorHandler = "swallow")
        @Transactional
        public void on(String value) {}
    }

    static class BatchWithoutList {
        @KafkaListener(groupId = "g", topics = "t", batch = "true")
        @Transactional
        public void on(String value) {}
    }

    static class Valid {
        @KafkaListener(groupId = "g", topics = "t")
        @Transactional
        public void on(String value) {}
    }

    static class InboxOfTwoTopics {
        @KafkaListener(
                groupId = "g",
                topics = {"t", "u"},
                properties = "rowlock.inbox=true")
        @Transactional
        public void on(String value) {}
    }
}
