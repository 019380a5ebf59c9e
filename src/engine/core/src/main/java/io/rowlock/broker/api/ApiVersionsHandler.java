package io.rowlock.broker.api;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.ApiVersionsResponse.ApiVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** ApiVersions, versions 0 to 5: the APIs of this listener, the features of this node, and the cluster's feature levels. */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest, ApiVersionsResponse> {
    /** Since this version a client names its software (KIP-511). */
    private static final int SOFTWARE_VERSION = 3;
    /** Since this version, a client names the cluster and node that it expects (KIP-1242). */
    private static final int IDENTITY_VERSION = 5;

    /** Older clients fail on a supported feature whose lowest level is 0 (KAFKA-17011). */
    private static final int LEVEL_ZERO_VERSION = 4;

    private static final int NO_NODE = -1;
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private final String clusterId;
    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final BooleanSupplier collectsTelemetry;
    private final List<ApiVersion> versions;
    private final List<ApiVersion> withoutTelemetry;

    /** Creates the handler for a listener that serves {@code others} and ApiVersions. */
    ApiVersionsHandler(
            String clusterId,
            int nodeId,
            Supplier<MetadataImage> image,
            Collection<ServedApi> others,
            BooleanSupplier collectsTelemetry) {
        this.collectsTelemetry = collectsTelemetry;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.image = image;
        List<ApiVersion> all = new ArrayList<>();
        others.forEach(api -> all.add(version(api)));
        all.add(version(api()));
        all.sort(Comparator.comparing(ApiVersion::apiKey));
        this.versions = List.copyOf(all);
        all.removeIf(api ->
                api.apiKey() == ApiKey.GET_TELEMETRY_SUBSCRIPTIONS.id() || api.apiKey() == ApiKey.PUSH_TELEMETRY.id());
        this.withoutTelemetry = List.copyOf(all);
    }

    /** The table entry for this handler. */
    ServedApi api() {
        ApiKey key = ApiKey.API_VERSIONS;
        return ServedApi.of(key, key.lowestVersion(), key.highestStableVersion(), AuthorizationRule.open(), this);
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequest request, Consumer<ApiVersionsResponse> reply) {
        ErrorCode error = check(context.apiVersion(), request);
        ApiVersionsResponse response = new ApiVersionsResponse().setErrorCode(error.code());
        if (error == ErrorCode.NONE) {
            addFeatures(response.setApiKeys(advertise(context, request)), context.apiVersion());
        }
        reply.accept(response);
    }

    /** Without a subscription, clients see no telemetry APIs, as with a Kafka broker that has no metrics plugin. */
    private List<ApiVersion> advertise(RequestContext context, ApiVersionsRequest request) {
        if (!collectsTelemetry.getAsBoolean()) {
            return withoutTelemetry;
        }
        if (context.apiVersion() >= SOFTWARE_VERSION) {
            ClientSoftware.of(context).set(request);
        }
        return versions;
    }

    private void addFeatures(ApiVersionsResponse response, int version) {
        if (version >= LEVEL_ZERO_VERSION) {
            response.setSupportedFeatures(FeatureLevels.SUPPORTED.byName().entrySet().stream()
                    .map(feature -> new ApiVersionsResponse.SupportedFeatureKey()
                            .setName(feature.getKey())
                            .setMaxVersion(feature.getValue().shortValue()))
                    .toList());
        }
        MetadataImage current = image.get();
        response.setFinalizedFeaturesEpoch(current.version())
                .setFinalizedFeatures(FeatureLevels.finalizedIn(current).byName().entrySet().stream()
                        .map(feature -> new ApiVersionsResponse.FinalizedFeatureKey()
                                .setName(feature.getKey())
                                .setMinVersionLevel(feature.getValue().shortValue())
                                .setMaxVersionLevel(feature.getValue().shortValue()))
                        .toList());
    }

    private ErrorCode check(int version, ApiVersionsRequest request) {
        if (version >= IDENTITY_VERSION && (request.clusterId() == null) != (request.nodeId() == NO_NODE)) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (version >= SOFTWARE_VERSION
                && !(isSoftware(request.clientSoftwareName()) && isSoftware(request.clientSoftwareVersion()))) {
            return ErrorCode.INVALID_REQUEST;
        }
        boolean elsewhere = version >= IDENTITY_VERSION
                && request.clusterId() != null
                && !(clusterId.equals(request.clusterId()) && nodeId == request.nodeId());
        return elsewhere ? ErrorCode.REBOOTSTRAP_REQUIRED : ErrorCode.NONE;
    }

    private static boolean isSoftware(String name) {
        return SOFTWARE.matcher(name).matches();
    }

    /**
     * The version 0 response to an unsupported version of ApiVersions. It lists the supported versions, so that the
     * client can retry with one (KIP-511).
     */
    public static ApiVersionsResponse unsupportedVersion(ServedApi apiVersions) {
        return new ApiVersionsResponse()
                .setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .setApiKeys(List.of(version(apiVersions)));
    }

    private static ApiVersion version(ServedApi api) {
        return new ApiVersion()
                .setApiKey(api.key().id())
                .setMinVersion(api.lowestAdvertised())
                .setMaxVersion(api.highest());
    }
}
