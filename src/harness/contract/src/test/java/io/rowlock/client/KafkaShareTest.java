package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;

/** Runs the contract against Apache Kafka. */
@LongTier
class KafkaShareTest extends ShareContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
