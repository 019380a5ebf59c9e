package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;

/** Runs the contract against Apache Kafka. */
@LongTier
class KafkaGroupTest extends GroupContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
