package io.rowlock.client;

import java.nio.file.Path;

/** The contract with Apache Kafka. */
class KafkaGroupTest extends GroupContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
