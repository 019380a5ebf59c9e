package io.rowlock.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.GetTelemetrySubscriptionsRequest;
import io.rowlock.protocol.message.GetTelemetrySubscriptionsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import io.rowlock.protocol.message.PushTelemetryRequest;
import io.rowlock.protocol.message.PushTelemetryResponse;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The telemetry APIs and the subscriptions, over the wire. */
@Timeout(120)
@SafetyTier
class TelemetryApisTest {
    private static final int MAX_BYTES = 100_000;
    private static final byte CLIENT_METRICS = 16;
    private static final UUID NO_ID = new UUID(0, 0);

    private SaslBroker broker;
    private RawClient client;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        broker = new SaslBroker(data, SaslBroker.PASSWORD_MECHANISMS, Map.of("telemetry.max.bytes", "" + MAX_BYTES));
        client = new RawClient(broker.plaintextPort());
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        broker.close();
    }

    private ApiMessage call(ApiKey api, int version, ApiMessage request) throws IOException {
        client.send(api, version, 0, request);
        return client.receive(api, version, 0);
    }

    /** @param settings each as {@code name=value}, or only the name to delete it */
    private String alter(String name, String... settings) throws IOException {
        List<AlterableConfig> configs = Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .map(parts -> new AlterableConfig()
                        .setName(parts[0])
                        .setConfigOperation((byte) (2 - parts.length))
                        .setValue(parts[parts.length - 1]))
                .toList();
        var request = new IncrementalAlterConfigsRequest()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(CLIENT_METRICS)
                        .setResourceName(name)
                        .setConfigs(configs)));
        var result = ((IncrementalAlterConfigsResponse) call(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, request))
                .responses()
                .get(0);
        return result.errorCode() == 0 ? "" : ErrorCode.forCode(result.errorCode()) + ": " + result.errorMessage();
    }

    private boolean isAdvertised() throws IOException {
        var request = new ApiVersionsRequest().setClientSoftwareName("test").setClientSoftwareVersion("1.0");
        return ((ApiVersionsResponse) call(ApiKey.API_VERSIONS, 3, request))
                .apiKeys().stream().anyMatch(api -> api.apiKey() == ApiKey.PUSH_TELEMETRY.id());
    }

    private GetTelemetrySubscriptionsResponse get() throws IOException {
        return (GetTelemetrySubscriptionsResponse)
                call(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, 0, new GetTelemetrySubscriptionsRequest());
    }

    private PushTelemetryRequest request(int codec, byte[] metrics) throws IOException {
        GetTelemetrySubscriptionsResponse subscription = get();
        return new PushTelemetryRequest()
                .setClientInstanceId(subscription.clientInstanceId())
                .setSubscriptionId(subscription.subscriptionId())
                .setCompressionType((byte) codec)
                .setMetrics(metrics);
    }

    private ErrorCode push(PushTelemetryRequest request) throws IOException {
        return ErrorCode.forCode(((PushTelemetryResponse) call(ApiKey.PUSH_TELEMETRY, 0, request)).errorCode());
    }

    private PushTelemetryRequest compressed(String codec, byte[] plain) throws IOException {
        Compression compression = Compression.of(codec).build();
        ByteBufferOutputStream bytes = new ByteBufferOutputStream(plain.length);
        try (OutputStream out = compression.wrapForOutput(bytes, (byte) 2)) {
            out.write(plain);
        }
        return request(compression.type().id, Arrays.copyOf(bytes.buffer().array(), bytes.position()));
    }

    private List<PushingClients.Push> kept() {
        return broker.running().stats().clients().all();
    }

    @Test
    void withoutASubscriptionNothingIsAdvertisedOrKept() throws IOException {
        assertThat(isAdvertised()).isFalse();
        assertThat(alter("all", "metrics=*")).isEmpty();
        assertThat(isAdvertised()).isTrue();
        PushTelemetryRequest outdated = request(0, Otlp.push(Otlp.gauges(1)));

        assertThat(alter("all", "metrics")).isEmpty();
        assertThat(isAdvertised()).isFalse();
        assertThat(push(outdated)).isEqualTo(ErrorCode.UNKNOWN_SUBSCRIPTION_ID);
        assertThat(push(request(0, Otlp.push(Otlp.gauges(1))))).isEqualTo(ErrorCode.NONE);
        assertThat(kept()).isEmpty();
    }

    @Test
    void aClientGetsAllSubscriptionsThatMatchIt() throws IOException {
        alter(
                "a",
                "metrics=a,b",
                "interval.ms=2000",
                "match=client_software_name=te.*,client_source_address=127.0.0.1");
        alter("b", "metrics=c", "interval.ms=3000");
        alter("partial", "metrics=*", "interval.ms=100", "match=client_software_name=te");
        alter("both", "metrics=*", "match=client_software_name=test,client_software_version=2.0");
        assertThat(isAdvertised()).isTrue();

        assertThat(get().requestedMetrics()).containsExactly("a", "b", "c");
        assertThat(get().pushIntervalMs()).isEqualTo(2000);
        assertThat(get().clientInstanceId()).isNotIn(NO_ID, get().clientInstanceId());
    }

    @Test
    void invalidSubscriptionsAreRejectedWithTheCause() throws IOException {
        assertThat(alter("s", "colour=red")).startsWith("INVALID_REQUEST").contains("colour");
        assertThat(alter("s", "interval.ms=99")).contains("but is 99");
        assertThat(alter("s", "match=user=a")).startsWith("INVALID_CONFIG").contains("client_id");
        assertThat(alter("s", "match=client_id=(")).contains("RE2");
        assertThat(alter("s", "match=client_id=(a{999}){5}")).contains("more than 1000 elements");
        assertThat(alter("s", "metrics=\0")).contains("NUL");
        assertThat(alter("s", "metrics=" + "x".repeat(Subscription.MAX_VALUE_LENGTH + 1)))
                .contains("at most 4000");
        assertThat(alter("x".repeat(Subscriptions.MAX_NAME_BYTES + 1), "metrics=*"))
                .contains("1 to 255 bytes");
        assertThat(isAdvertised()).isFalse();
    }

    @Test
    void subscriptionsAreLimited() throws IOException {
        for (int i = 0; i < Subscriptions.MAX_COUNT; i++) {
            assertThat(alter("s" + i, "metrics=a")).isEmpty();
        }
        assertThat(alter("one more", "metrics=a")).startsWith("POLICY_VIOLATION");
        assertThat(alter("s0", "metrics=b")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void everyCodecIsDecodedWithinTheLimit(String codec) throws IOException {
        alter("all", "metrics=*");
        int overhead = padded(MAX_BYTES).length - MAX_BYTES;

        assertThat(push(compressed(codec, padded(MAX_BYTES - overhead)))).isEqualTo(ErrorCode.NONE);
        assertThat(push(compressed(codec, padded(MAX_BYTES - overhead + 1)))).isEqualTo(ErrorCode.TELEMETRY_TOO_LARGE);
        assertThat(push(compressed(codec, new byte[] {10, 9}))).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(push(compressed(codec, new byte[1]).setMetrics(new byte[] {9, 9, 9})))
                .isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(kept())
                .singleElement()
                .satisfies(push -> assertThat(push.values()).containsValue(4.0));
    }

    private static byte[] padded(int bytes) {
        return Otlp.push(List.of(
                Otlp.gauge("a", 4).toBuilder().setDescription("x".repeat(bytes)).build()));
    }

    @Test
    void pushesOutOfTurnAreRejected() throws IOException {
        alter("all", "metrics=*");
        PushTelemetryRequest request = request(0, new byte[0]);

        assertThat(push(request(0, new byte[0]).setClientInstanceId(NO_ID))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(push(request(-1, new byte[0]))).isEqualTo(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(push(request)).isEqualTo(ErrorCode.NONE);
        assertThat(push(request)).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        assertThat(push(request.setTerminating(true))).isEqualTo(ErrorCode.NONE);
        assertThat(push(request)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }
}
