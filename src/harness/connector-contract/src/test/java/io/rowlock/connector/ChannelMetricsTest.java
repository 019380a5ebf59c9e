package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.Meters.Measurement;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** Tests the metrics of channels. */
@WithRowlock(topics = "topic")
class ChannelMetricsTest {

    @Test
    void metricsCountRecordsInProcess(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "good", "bad", "slow");
        Map<String, String> config = ofRowlock(
                broker, "failure-strategy", "ignore", "auto.commit.interval.ms", "50", "tracing-enabled", "false");
        try (Application application = Application.start(config, Reader.class, Meters.class)) {
            Meters meters = application.bean(Meters.class);
            List<Message<Object>> messages = application.bean(Reader.class).next(3);
            Wait.result(messages.get(0).ack());
            Wait.result(messages.get(0).ack());
            Wait.result(messages.get(1).nack(new IllegalStateException("broken")));
            assertThat(meters.of("messaging.process.duration"))
                    .extracting(
                            each -> each.attribute("messaging.destination.name") + " " + each.attribute("error.type"))
                    .containsExactly("topic null", "topic java.lang.IllegalStateException");
            assertThat(meters.of("rowlock.channel.in_process").stream()
                            .mapToDouble(Measurement::value)
                            .sum())
                    .isEqualTo(1);
            Wait.until("the slow one is seen", () -> meters.read("rowlock.channel.oldest") > 0);
            Wait.result(messages.get(2).ack());
            Wait.until("nothing is slow", () -> meters.read("rowlock.channel.oldest") == 0);

            Set<String> remaining = meters.gauges();
            application.close();
            assertThat(remaining).isEmpty();
        }
    }

    @Test
    void metricsCountSendsByOutcome(EmbeddedBroker broker) throws Exception {
        broker.createTopic("compact", 1, Map.of("cleanup.policy", "compact"));
        Map<String, String> config = Map.of(
                "mp.messaging.outgoing.out.connector", "rowlock",
                "mp.messaging.outgoing.out.bootstrap.servers", broker.bootstrapServers(),
                "mp.messaging.outgoing.out.topic", "compact");
        try (Application application = Application.start(config, OutgoingContract.Writer.class, Meters.class)) {
            OutgoingContract.Writer writer = application.bean(OutgoingContract.Writer.class);
            writer.send(Record.of("key", "text")).get();
            assertThatThrownBy(() -> writer.send("no key").get()).hasMessageContaining("INVALID_RECORD");
            assertThat(application.bean(Meters.class).of("messaging.client.operation.duration"))
                    .extracting(each -> each.attribute("channel") + " " + each.attribute("error.type"))
                    .containsExactly("out null", "out io.rowlock.client.RefusedException");
        }
    }
}
