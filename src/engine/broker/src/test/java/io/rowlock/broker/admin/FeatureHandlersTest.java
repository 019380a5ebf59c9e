package io.rowlock.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.TestCluster;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UnregisterBrokerResponse;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import io.rowlock.protocol.message.UpdateFeaturesResponse;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeatureHandlersTest {

    private static final String NAME = Feature.SAFE_DEFAULTS.featureName();

    private final TestCluster cluster =
            new TestCluster(new NodeFeatures(FeatureLevels.SUPPORTED, FeatureUpgrade.MANUAL));
    private final MetadataUpdates updates = new MetadataUpdates(cluster.metadata::awaitVersion);

    private CompletableFuture<UpdateFeaturesResponse> update(int version, int level, String... names) {
        CompletableFuture<UpdateFeaturesResponse> response = new CompletableFuture<>();
        UpdateFeaturesRequest request = new UpdateFeaturesRequest()
                .setTimeoutMs(1000)
                .setFeatureUpdates(Arrays.stream(names)
                        .map(name -> new UpdateFeaturesRequest.FeatureUpdateKey()
                                .setFeature(name)
                                .setMaxVersionLevel((short) level))
                        .toList());
        new UpdateFeaturesHandler(cluster.store, updates)
                .handle(cluster.connection(version), request, response::complete);
        return response;
    }

    private static ErrorCode error(CompletableFuture<UpdateFeaturesResponse> response) {
        return ErrorCode.forCode(Wait.result(response).errorCode());
    }

    private ErrorCode unregister(int id) {
        CompletableFuture<UnregisterBrokerResponse> response = new CompletableFuture<>();
        new UnregisterBrokerHandler(cluster.store, updates)
                .handle(cluster.connection(0), new UnregisterBrokerRequest().setBrokerId(id), response::complete);
        return ErrorCode.forCode(Wait.result(response).errorCode());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRaisedLevelIsVisibleWhenTheResponseArrives(int version) {
        UpdateFeaturesResponse response = Wait.result(update(version, 1, NAME));
        assertThat(response.errorCode()).isZero();
        assertThat(response.results())
                .singleElement()
                .satisfies(result -> assertThat(result.feature()).isEqualTo(NAME));
        assertThat(FeatureLevels.finalizedIn(cluster.image()).level(NAME)).isEqualTo(1);
    }

    @Test
    void invalidRequestsChangeNothing() {
        assertThat(error(update(2, 1, NAME, NAME))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(error(update(2, 1, NAME, ""))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(error(update(
                        2, 0, IntStream.range(0, 101).mapToObj(i -> "f" + i).toArray(String[]::new))))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(error(update(2, -1, NAME))).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(error(update(2, 1, NAME, "unknown.version"))).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(FeatureLevels.finalizedIn(cluster.image())).isEqualTo(FeatureLevels.FLOOR);
    }

    @Test
    void anUnreachableOrSlowStoreGivesARetriableError() {
        cluster.store.line = TestCluster.Store.Line.CUT;
        assertThat(error(update(2, 1, NAME))).isEqualTo(ErrorCode.NOT_CONTROLLER);
        cluster.store.line = TestCluster.Store.Line.HELD;
        CompletableFuture<UpdateFeaturesResponse> slow = update(2, 1, NAME);
        cluster.time.advance(Duration.ofSeconds(1));
        assertThat(error(slow)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }

    @Test
    void onlyAStoppedNodeIsUnregistered() {
        cluster.join(2, "client");
        assertThat(unregister(2)).isEqualTo(ErrorCode.INVALID_REQUEST);
        cluster.stop(2);
        assertThat(unregister(2)).isEqualTo(ErrorCode.NONE);
        assertThat(cluster.image().node(2)).isNull();
        assertThat(unregister(2)).isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED);
    }
}
