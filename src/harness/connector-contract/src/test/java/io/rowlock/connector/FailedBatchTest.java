package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.atDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the failure of a list belongs to one record. */
@WithRowlock(topics = "topic")
class FailedBatchTest {

    @ApplicationScoped
    static class Store {
        private final Queue<Integer> rows = new ConcurrentLinkedQueue<>();

        public record Order(int id) {}

        @Incoming("in")
        @Blocking
        void store(List<Order> orders) {
            if (orders.contains(new Order(77))) {
                throw new IllegalStateException("No such account");
            }
            orders.forEach(order -> rows.add(order.id()));
        }

        List<Integer> rows() {
            return List.copyOf(rows);
        }
    }

    /** Such a failure is first taken for the database's, and counted for the first record of the list. */
    @Test
    void aListThatKeepsTimingOutGivesUpNoHealthyRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "healthy", "slow");
        try (Application application = Application.start(
                atDefaults(broker, "batch", "true", "failure-strategy", "dead-letter-queue"), Reader.class)) {
            Reader reader = application.bean(Reader.class);
            Message<Object> list = reader.next();
            while (!list.getPayload().equals(List.of("healthy"))) {
                assertThat(list.getPayload()).isEqualTo(List.of("healthy", "slow"));
                Wait.result(list.nack(new SQLException("canceling statement due to statement timeout", "57014")));
                list = reader.next();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"id\":77}", "not JSON"})
    void onlyTheBadRecordOfAListBecomesADeadLetter(String bad, EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write(
                "topic",
                IntStream.range(0, 200)
                        .mapToObj(id -> id == 77 ? bad : "{\"id\":" + id + "}")
                        .toArray(String[]::new));
        Map<String, String> config =
                atDefaults(broker, "batch", "true", "failure-strategy", "dead-letter-queue", "max.poll.records", "120");
        config.remove("mp.messaging.incoming.in.value.deserializer");
        try (Application application = Application.start(config, Store.class)) {
            Wait.await("the rows")
                    .untilAsserted(
                            () -> assertThat(application.bean(Store.class).rows())
                                    .isEqualTo(IntStream.range(0, 200)
                                            .filter(id -> id != 77)
                                            .boxed()
                                            .toList()));
        }
        assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly(bad);
        assertThat(topics.committed(GROUP, "topic")).containsValue(200L);
    }
}
