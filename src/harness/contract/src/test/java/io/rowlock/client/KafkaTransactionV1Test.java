package io.rowlock.client;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/** Runs the contract against Apache Kafka, with the transaction protocol V1. */
@LongTier
class KafkaTransactionV1Test extends TransactionContract {

    @Override
    TestServer start(Path home) {
        TestServer server = TestServer.kafka();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            FeatureUpdate downgrade = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of("transaction.version", downgrade), new UpdateFeaturesOptions())
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            Wait.until(
                    "the broker has the level",
                    () -> admin.describeFeatures().featureMetadata().get().finalizedFeatures().entrySet().stream()
                            .anyMatch(feature -> feature.getKey().equals("transaction.version")
                                    && feature.getValue().maxVersionLevel() == 1));
        }
        return server;
    }
}
