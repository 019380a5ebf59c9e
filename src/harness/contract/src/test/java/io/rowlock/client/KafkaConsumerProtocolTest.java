package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;

/** Runs the contract against Apache Kafka. */
@LongTier
class KafkaConsumerProtocolTest extends ConsumerProtocolContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
