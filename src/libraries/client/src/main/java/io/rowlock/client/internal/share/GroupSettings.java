package io.rowlock.client.internal.share;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Stores the group settings that a share consumer needs. A value that the group already has is never replaced. Confined to the client's
 * event loop.
 */
final class GroupSettings {

    private static final System.Logger LOG = System.getLogger(GroupSettings.class.getName());

    private static final byte GROUP_RESOURCE = 32;
    private static final byte GROUP_SOURCE = 8;

    /** Rowlock's defaults, and not Kafka's. */
    private static final Map<String, String> DEFAULTS =
            Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed");

    private final String groupId;
    private final ClientConfig client;
    private final Map<String, String> wanted = new TreeMap<>();

    GroupSettings(ShareConsumerConfig config, ClientConfig client) {
        this.groupId = config.groupId();
        this.client = client;
        wanted.put("share.auto.offset.reset", config.autoOffsetReset() == OffsetReset.LATEST ? "latest" : "earliest");
        wanted.put("share.isolation.level", config.isolationLevel().name().toLowerCase(Locale.ROOT));
    }

    /**
     * Completes if this broker has the settings. Otherwise stores them, and fails with a retriable error. Each leader is checked, because
     * its first fetch fixes a partition's start offset, and a new setting reaches the brokers at different times.
     */
    CompletionStage<Void> ensureOn(BrokerConnection leader) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(GROUP_RESOURCE)
                        .setResourceName(groupId)
                        .setConfigurationKeys(List.copyOf(wanted.keySet()))));
        return leader.send(ClientApi.DESCRIBE_CONFIGS, request, DescribeConfigsResponse.class, client.requestTimeout())
                .thenApply(response -> missing(response.results().get(0)))
                .thenCompose(missing ->
                        missing.isEmpty() ? CompletableFuture.completedFuture(null) : store(leader, missing));
    }

    private Map<String, String> missing(DescribeConfigsResult result) {
        if (result.errorCode() == ErrorCode.GROUP_AUTHORIZATION_FAILED.code() && wanted.equals(DEFAULTS)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Without DescribeConfigs on share group {0}, this consumer relies on its settings {1}. They are the defaults of Rowlock, but not of Kafka",
                    groupId,
                    wanted);
            wanted.clear();
            return Map.of();
        }
        check(result.errorCode(), result.errorMessage());
        Map<String, String> missing = new TreeMap<>(wanted);
        for (DescribeConfigsResourceResult setting : result.configs()) {
            String value = wanted.get(setting.name());
            if (value != null && value.equalsIgnoreCase(setting.value())) {
                missing.remove(setting.name());
            } else if (value != null && setting.configSource() == GROUP_SOURCE) {
                LOG.log(
                        value.equals(DEFAULTS.get(setting.name()))
                                ? System.Logger.Level.INFO
                                : System.Logger.Level.WARNING,
                        "Share group {0} has the setting {1}={2}, which overrides this consumer''s {3}",
                        groupId,
                        setting.name(),
                        setting.value(),
                        value);
                missing.remove(setting.name());
            }
        }
        return missing;
    }

    private CompletionStage<Void> store(BrokerConnection broker, Map<String, String> settings) {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(GROUP_RESOURCE)
                        .setResourceName(groupId)
                        .setConfigs(settings.entrySet().stream()
                                .map(each -> new AlterableConfig()
                                        .setName(each.getKey())
                                        .setValue(each.getValue()))
                                .toList())));
        return broker.send(
                        ClientApi.INCREMENTAL_ALTER_CONFIGS,
                        request,
                        IncrementalAlterConfigsResponse.class,
                        client.requestTimeout())
                .thenAccept(response -> {
                    if (wanted.equals(DEFAULTS)
                            && response.responses().stream()
                                    .anyMatch(
                                            each -> each.errorCode() == ErrorCode.GROUP_AUTHORIZATION_FAILED.code())) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Share group {0} lacks the settings {1}, and this consumer may not store them. Set them with rowlock group config",
                                groupId,
                                settings);
                        wanted.clear();
                        return;
                    }
                    response.responses().forEach(each -> check(each.errorCode(), each.errorMessage()));
                    LOG.log(System.Logger.Level.INFO, "Stored the settings {0} of share group {1}", settings, groupId);
                    throw new RetriableClientException("the leader may not have the group's new settings yet", null);
                });
    }

    private void check(short code, @Nullable String message) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error == ErrorCode.NONE) {
            return;
        }
        String problem = "cannot apply the settings " + wanted + " to share group " + groupId + ": " + error + ", "
                + (message == null ? error.defaultMessage() : message)
                + " Allow DescribeConfigs and AlterConfigs on the group, or set them with rowlock group config and remove the consumer's options";
        throw error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR
                ? new RetriableClientException(problem, null)
                : ApiAccess.get().refused(error, problem);
    }
}
