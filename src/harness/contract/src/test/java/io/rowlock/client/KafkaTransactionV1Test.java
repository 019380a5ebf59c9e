package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;

/** Runs the contract against Apache Kafka, with the transaction protocol V1. */
@LongTier
class KafkaTransactionV1Test extends TransactionContract {

    @Override
    TestServer start(Path home) {
        return withProtocolV1(TestServer.kafka(), UpgradeType.SAFE_DOWNGRADE);
    }
}
