package io.rowlock.embedded;

import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.embedded.BrokerAdmin.Requests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import java.util.Collection;
import java.util.List;

/** Reads and sets {@code deletion.protection}, which would make a {@link BrokerReset} fail. */
final class ProtectedTopics {
    private static final byte TOPIC = 2;

    private ProtectedTopics() {}

    static List<String> among(Requests requests, Collection<String> topics) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(topics.stream()
                        .map(name -> new DescribeConfigsRequest.DescribeConfigsResource()
                                .setResourceType(TOPIC)
                                .setResourceName(name)
                                .setConfigurationKeys(List.of(DeletionProtection.NAME)))
                        .toList());
        return requests.send(ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse.class).results().stream()
                .filter(topic -> topic.configs().stream().anyMatch(config -> Boolean.parseBoolean(config.value())))
                .map(topic -> topic.resourceName())
                .toList();
    }

    static void set(Requests requests, String topic, boolean on) {
        var value = new IncrementalAlterConfigsRequest.AlterableConfig()
                .setName(DeletionProtection.NAME)
                .setValue(Boolean.toString(on));
        var resource = new IncrementalAlterConfigsRequest.AlterConfigsResource()
                .setResourceType(TOPIC)
                .setResourceName(topic)
                .setConfigs(List.of(value));
        requests.send(
                        ApiKey.INCREMENTAL_ALTER_CONFIGS,
                        new IncrementalAlterConfigsRequest().setResources(List.of(resource)),
                        IncrementalAlterConfigsResponse.class)
                .responses()
                .forEach(result -> BrokerAdmin.check(
                        "The protection of topic " + topic + " was not changed",
                        result.errorCode(),
                        result.errorMessage()));
    }
}
