package io.rowlock.broker.admin.configs;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.LogLevels;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.telemetry.Subscription;
import io.rowlock.broker.telemetry.Subscriptions;
import io.rowlock.broker.topic.ReplicaValues;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** DescribeConfigs, versions 1 to 4: the settings of topics, groups, subscriptions and this node, and the levels of its loggers. */
public final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequest, DescribeConfigsResponse> {

    /**
     * A response with this many entries takes no further resources, because a few request bytes can ask for dozens of
     * entries. This is enough for {@code kafka-topics.sh --describe} on 30,000 topics, which sends 1 request.
     */
    static final int ENTRIES_MAX = 1_000_000;

    /** A resource gets one result, even if the request repeats it. */
    private record Resource(byte type, String name) {}

    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final LogLevels logLevels;
    private final NodeDescription node;
    private final int self;

    /** @param settings supplies the effective broker settings */
    public DescribeConfigsHandler(
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            LogLevels logLevels,
            NodeDescription node) {
        this.image = image;
        this.settings = settings;
        this.logLevels = logLevels;
        this.node = node;
        this.self = node.id();
    }

    @Override
    public void handle(
            RequestContext context, DescribeConfigsRequest request, Consumer<DescribeConfigsResponse> reply) {
        List<DescribeConfigsResult> results = new ArrayList<>();
        Set<Resource> answered = new HashSet<>();
        int entries = 0;
        for (DescribeConfigsResource resource : request.resources()) {
            if (answered.add(new Resource(resource.resourceType(), resource.resourceName()))) {
                DescribeConfigsResult result = entries < ENTRIES_MAX
                        ? describe(resource, request)
                        : errorResult(ErrorCode.POLICY_VIOLATION, "Too many resources in one request.");
                entries += 1 + result.configs().size();
                results.add(result.setResourceType(resource.resourceType()).setResourceName(resource.resourceName()));
            }
        }
        reply.accept(new DescribeConfigsResponse().setResults(results));
    }

    private DescribeConfigsResult describe(DescribeConfigsResource resource, DescribeConfigsRequest request) {
        return switch (resource.resourceType()) {
            case ResourceTypes.TOPIC -> topic(resource, request);
            case ResourceTypes.BROKER -> broker(resource, request);
            case ResourceTypes.BROKER_LOGGER -> loggers(resource);
            // As in Kafka, a subscription that does not exist has the defaults.
            case ResourceTypes.CLIENT_METRICS ->
                resource.resourceName().isEmpty()
                        ? errorResult(ErrorCode.INVALID_REQUEST, "Client metrics subscription name must not be empty")
                        : described(
                                Subscription.describe(
                                        Subscriptions.in(image.get()).valuesOf(resource.resourceName())),
                                value -> false,
                                resource,
                                request);
            case ResourceTypes.GROUP -> group(resource, request);
            default -> errorResult(ErrorCode.INVALID_REQUEST, "Unsupported resource type: " + resource.resourceType());
        };
    }

    private DescribeConfigsResult topic(DescribeConfigsResource resource, DescribeConfigsRequest request) {
        String problem = TopicNames.problem(resource.resourceName());
        if (problem != null) {
            return errorResult(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
        }
        TopicInfo topic = image.get().topic(resource.resourceName());
        if (topic == null) {
            return errorResult(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "");
        }
        try {
            List<SettingValue> values = ReplicaValues.inEffect(
                    namesAll(resource)
                            ? TopicSettings.describeAll(topic.configs(), settings.get())
                            : TopicSettings.describe(topic.configs(), settings.get()),
                    topic.partitions().get(0).replicationFactor());
            return described(
                    withNamed(values, ReplicaValues.ofTopic(topic, settings.get()), resource),
                    ReplicaValues::isDerived,
                    resource,
                    request);
        } catch (InvalidSettingException e) {
            return errorResult(ErrorCode.INVALID_CONFIG, e.getMessage());
        }
    }

    /** A node id selects all settings of that node. An empty name selects the cluster-wide dynamic settings. */
    private DescribeConfigsResult broker(DescribeConfigsResource resource, DescribeConfigsRequest request) {
        String name = resource.resourceName();
        if (name.isEmpty()) {
            return described(
                    withNamed(settings.get().describeAllNodes(), ReplicaValues.ofCluster(image.get()), resource),
                    ReplicaValues::isDerived,
                    resource,
                    request);
        }
        DescribeConfigsResult rejection = checkNode(name, " or empty string, but received ");
        if (rejection != null) {
            return rejection;
        }
        List<SettingValue> values = new ArrayList<>(ReplicaValues.inEffect(
                settings.get().describe(), Redundancy.defaultFactor(image.get(), settings.get())));
        values.addAll(node.values(image.get().node(self)));
        values.sort(Comparator.comparing(value -> value.setting().name()));
        return described(
                values, value -> !BrokerConfigs.isDynamic(value.setting().name()), resource, request);
    }

    private @Nullable DescribeConfigsResult checkNode(String name, String butReceived) {
        try {
            return Integer.parseInt(name) == self
                    ? null
                    : errorResult(
                            ErrorCode.INVALID_REQUEST, "Unexpected broker id, expected " + self + butReceived + name);
        } catch (NumberFormatException e) {
            return errorResult(ErrorCode.INVALID_REQUEST, "Broker id must be an integer, but it is: " + name);
        }
    }

    private DescribeConfigsResult loggers(DescribeConfigsResource resource) {
        if (resource.resourceName().isEmpty()) {
            return errorResult(ErrorCode.INVALID_REQUEST, "Broker id must not be empty");
        }
        DescribeConfigsResult rejection = checkNode(resource.resourceName(), " but received ");
        if (rejection != null) {
            return rejection;
        }
        List<DescribeConfigsResourceResult> configs = new ArrayList<>();
        new TreeMap<>(logLevels.effectiveLevels()).forEach((logger, level) -> {
            if (isRequested(logger, resource)) {
                configs.add(ConfigEntries.logger(logger, level));
            }
        });
        return new DescribeConfigsResult().setConfigs(configs);
    }

    private DescribeConfigsResult group(DescribeConfigsResource resource, DescribeConfigsRequest request) {
        if (resource.resourceName().isEmpty()) {
            return errorResult(ErrorCode.INVALID_REQUEST, "Group name must not be empty");
        }
        Map<String, String> own = GroupOverrides.of(image.get()).valuesOf(resource.resourceName());
        return described(settings.get().groupDefaults().describe(own), value -> false, resource, request);
    }

    /** Adds a derived value if the request names it. Tools that copy or compare all settings thus never see one. */
    private static List<SettingValue> withNamed(
            List<SettingValue> values, SettingValue derived, DescribeConfigsResource resource) {
        List<String> keys = resource.configurationKeys();
        return keys != null && keys.contains(derived.setting().name())
                ? Stream.concat(values.stream(), Stream.of(derived)).toList()
                : values;
    }

    private static boolean isRequested(String name, DescribeConfigsResource resource) {
        List<String> keys = resource.configurationKeys();
        return keys == null || keys.isEmpty() || keys.contains(name) || namesAll(resource);
    }

    /** With the key {@code *}, Rowlock's tools request the topic settings that Kafka lacks, even if they are not set. */
    private static boolean namesAll(DescribeConfigsResource resource) {
        return resource.resourceType() == ResourceTypes.TOPIC && List.of("*").equals(resource.configurationKeys());
    }

    private static DescribeConfigsResult described(
            List<SettingValue> values,
            Predicate<SettingValue> readOnly,
            DescribeConfigsResource resource,
            DescribeConfigsRequest request) {
        List<DescribeConfigsResourceResult> configs = new ArrayList<>();
        for (SettingValue value : values) {
            if (isRequested(value.setting().name(), resource)) {
                configs.add(ConfigEntries.entry(
                        value, readOnly.test(value), request.includeSynonyms(), request.includeDocumentation()));
            }
        }
        return new DescribeConfigsResult().setConfigs(configs);
    }

    private static DescribeConfigsResult errorResult(ErrorCode error, @Nullable String message) {
        return new DescribeConfigsResult().setErrorCode(error.code()).setErrorMessage(message);
    }
}
