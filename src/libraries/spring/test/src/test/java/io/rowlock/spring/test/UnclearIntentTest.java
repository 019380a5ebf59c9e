package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.spring.OutboxTemplate;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class UnclearIntentTest {
    private static final String REPEATS = "Put @Transactional on the listener's own method. To accept repeats, add"
            + " properties = \"rowlock.exactly-once=false\"";
    private static final String SHARES = "To share the records, write groupId = \"shop\" in both";

    private final ApplicationContextRunner application;

    @Autowired
    UnclearIntentTest(EmbeddedBroker broker, JdbcConnectionDetails database) {
        this.application = new Applications(broker, database)
                .runner()
                .withBean(Service.class)
                .withPropertyValues("spring.kafka.listener.auto-startup=false", "spring.kafka.consumer.group-id=shop");
    }

    static Stream<Arguments> listeners() {
        return Stream.of(
                Arguments.of(SameTopic.class, "both read orders in the default group shop", SHARES),
                Arguments.of(MatchingPattern.class, "both read orders in the default group shop", SHARES),
                Arguments.of(CallingAService.class, "calls Service.write, but is not @Transactional", REPEATS),
                Arguments.of(CallingAnInterface.class, "calls Service.write, but is not @Transactional", REPEATS),
                Arguments.of(UsingATemplate.class, "calls TransactionOperations.executeWithoutResult", REPEATS),
                Arguments.of(UsingTheOutbox.class, "calls OutboxTemplate.send, but is not", REPEATS),
                Arguments.of(Publishing.class, "calls KafkaTemplate.send, which publishes", "rowlock.outbox=false"));
    }

    @ParameterizedTest
    @MethodSource("listeners")
    void startFailsAndNamesTheLineForEachIntent(Class<?> listener, String cause, String advice) {
        application
                .withBean(listener)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll(cause, advice));
    }

    @Test
    void listenersWithAClearIntentStart() {
        application.withBean(Clear.class).run(context -> assertThat(context).hasNotFailed());
    }

    interface Store {
        void write(String value);
    }

    static class Service implements Store {
        @Autowired
        KafkaTemplate<String, String> kafka;

        @Autowired
        OutboxTemplate<String, String> outbox;

        @Autowired
        TransactionTemplate transactions;

        @Override
        @Transactional
        public void write(String value) {}

        @Transactional(readOnly = true)
        public void read(String value) {}

        @TransactionalEventListener
        public void publish(String value) {
            kafka.send("out", value).join();
        }

        public void send(String value) {
            outbox.send("out", value);
        }

        public void sendInTransaction(String value) {
            transactions.executeWithoutResult(status -> send(value));
        }
    }

    abstract static class WithService {
        @Autowired
        Service service;
    }

    static class SameTopic {
        @KafkaListener(topics = "orders")
        public void charge(String value) {}

        @KafkaListener(topics = {"returns", "orders"})
        @Transactional
        public void cancel(String value) {}
    }

    static class MatchingPattern {
        @KafkaListener(topics = "orders", groupId = "shop")
        public void charge(String value) {}

        @KafkaListener(topicPattern = "ord.*")
        public void audit(String value) {}
    }

    static class CallingAService extends WithService {
        @KafkaListener(topics = "t", batch = "true")
        public void on(List<String> values) {
            values.forEach(value -> store(value.strip()));
        }

        private void store(String value) {
            service.write(value);
        }
    }

    static class CallingAnInterface {
        @Autowired
        Store store;

        @KafkaListener(topics = "t", batch = "true")
        public void on(List<String> values) {
            values.forEach(store::write);
        }
    }

    static class UsingATemplate extends WithService {
        @KafkaListener(topics = "t")
        public void on(String value) {
            service.sendInTransaction(value);
        }
    }

    static class UsingTheOutbox extends WithService {
        @KafkaListener(topics = "t")
        public void on(String value) {
            service.send(value);
        }
    }

    static class Publishing extends WithService {
        @KafkaListener(topics = "t")
        @Transactional
        public void on(String value) {
            service.publish(value);
        }
    }

    static class Clear extends WithService {
        @KafkaListener(topics = "orders", groupId = "shop")
        public void reads(String value) {
            service.read(value);
            service.publish(value);
        }

        @KafkaListener(topics = "orders", groupId = "shop", properties = "rowlock.exactly-once=false")
        public void repeats(String value) {
            service.write(value);
        }

        @KafkaListener(id = "own", topics = "orders")
        @Transactional
        public void joins(String value) {
            service.write(value);
            service.send(value);
        }

        @KafkaListener(topics = "returns", properties = "rowlock.outbox=false")
        @Transactional
        public void publishes(String value) {
            service.publish(value);
        }
    }
}
