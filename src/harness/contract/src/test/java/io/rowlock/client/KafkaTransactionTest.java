package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;

/** Runs the contract against Apache Kafka, with the transaction protocol V2. */
@LongTier
class KafkaTransactionTest extends TransactionContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }
}
