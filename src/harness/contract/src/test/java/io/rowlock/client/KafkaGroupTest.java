package io.rowlock.client;

import java.nio.file.Path;

/** Runs the contract against Apache Kafka. */
class KafkaGroupTest extends GroupContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
