package io.rowlock.connector;

import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rowlock.client.RefusedException;
import io.rowlock.client.SentRecord;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.protocol.ErrorCode;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs the contract on this connector, and tests its additional behaviour. */
class RowlockOutgoingTest extends OutgoingContract {

    RowlockOutgoingTest() {
        super(new RowlockDialect());
    }

    /** A payload of the application. */
    public record Order(String item, int count) {}

    @Test
    void withoutASerializerThePayloadTypeSelectsTheFormat(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = config(broker);
        config.remove("mp.messaging.outgoing.out.value.serializer");
        try (Application application = Application.start(config, Writer.class)) {
            Writer writer = application.bean(Writer.class);
            writer.send("text").get(1, TimeUnit.MINUTES);
            writer.send(new Order("tea", 2)).get(1, TimeUnit.MINUTES);
            writer.send(258).get(1, TimeUnit.MINUTES);
        }
        assertThat(new Topics(broker).read("topic", 3))
                .extracting(record -> text(record.value()))
                .containsExactly("text", "{\"item\":\"tea\",\"count\":2}", "\0\0\1\2");
    }

    @Test
    void aMessageReceivesItsSendResult(EmbeddedBroker broker) throws Exception {
        OutgoingMessageMetadata<SentRecord> result = new OutgoingMessageMetadata<>();
        try (Application application = Application.start(config(broker), Writer.class)) {
            application.bean(Writer.class).send("text", result).get(1, TimeUnit.MINUTES);
        }
        assertThat(result.getResult().topic()).isEqualTo("topic");
        assertThat(result.getResult().offset()).isZero();
    }

    /** The other connector tries such a record again until its time is over, two minutes by default. */
    @Test
    void aPermanentlyRejectedRecordIsNackedAtOnce(EmbeddedBroker broker) {
        broker.createTopic("topic", 1, Map.of("cleanup.policy", "compact"));
        try (Application application = Application.start(config(broker), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            assertThat(catchThrowable(() -> writer.send("no key").get(1, TimeUnit.MINUTES)))
                    .cause()
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            refusal -> assertThat(refusal.errorCode()).isEqualTo(ErrorCode.INVALID_RECORD));
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    void aMisspeltAttributeFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> Application.start(config(broker, "value.serialiser", "any"), Writer.class))
                .hasStackTraceContaining(
                        "Channel out: there is no attribute value.serialiser; did you mean" + " value.serializer?");
        // Older versions of the runtime had it.
        assertThatThrownBy(() -> Application.start(config(broker, "buffer-strategy", "DROP"), Writer.class))
                .hasStackTraceContaining("Channel out: there is no attribute buffer-strategy");
    }
}
