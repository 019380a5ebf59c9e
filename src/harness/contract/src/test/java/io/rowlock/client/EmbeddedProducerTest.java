package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs the contract against the embedded broker. */
class EmbeddedProducerTest extends ProducerContract {

    @Override
    TestServer start(Path home) {
        return TestServer.embedded(home);
    }

    /** Records that do not fit wait for space, and keep their order. */
    @Test
    void aSmallBufferOnlySlowsDown() {
        Producer producer = client.producer(
                ProducerConfig.defaults().withRecordBytesMax(1_000).withBufferBytes(1_000));
        long last = producer.sendAll(Multi.createFrom()
                        .range(0, 300)
                        .map(number -> OutgoingRecord.of("narrow", null, new byte[400])))
                .map(SentRecord::offset)
                .collect()
                .last()
                .await()
                .atMost(PATIENCE);
        assertThat(last).isEqualTo(299);
    }
}
