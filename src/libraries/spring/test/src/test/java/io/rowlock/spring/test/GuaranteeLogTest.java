package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class GuaranteeLogTest {
    private static final String LISTENER = "Listener " + ServiceListeners.class.getName();

    @Test
    void startLogsEachListenersGuarantee(@Autowired CapturedLog log) {
        String prefix = "INFO " + LISTENER;
        assertThat(log.linesWith(prefix))
                .containsExactlyInAnyOrder(
                        prefix + ".writes (writes) is at-least-once: it has no @Transactional",
                        prefix + ".reads (reads) is at-least-once: it has no @Transactional",
                        prefix + ".accepts (accepts) is at-least-once: it has rowlock.exactly-once=false",
                        prefix + ".joins (joins) is exactly-once: its position commits with its SQL");
    }

    @Test
    void stopsTheListenerThatLeavesItsTransactionToAService(
            @Autowired KafkaTemplate<String, String> kafka, @Autowired KafkaListenerEndpointRegistry registry) {
        for (String topic : List.of("reads", "accepts", "joins")) {
            kafka.send(topic, topic + " a").join();
            kafka.send(topic, topic + " z").join();
            Wait.until("the last record of " + topic, () -> ServiceListeners.SERVED.contains(topic + " z"));
        }

        kafka.send("writes", "writes a").join();
        kafka.send("writes", "writes z").join();

        Wait.until(
                "the listener has stopped",
                () -> !Objects.requireNonNull(registry.getListenerContainer("writes"))
                        .isRunning());
        assertThat(ServiceListeners.rejection)
                .contains(".writes (writes) starts a database transaction", "Put @Transactional on the listener");
        assertThat(ServiceListeners.SERVED).contains("writes a").doesNotContain("writes z");
        assertThat(ServiceListeners.ROLLED_BACK).containsExactly("writes a");
    }
}
