package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TieringRules;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.source.SourceRequest;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The settings that a linked topic takes from its source.
 *
 * @param values validated, under Kafka's names
 * @param omitted says why each of the topic's other own settings is not copied
 */
record CopiedSettings(Map<String, String> values, List<String> omitted) {

    private static final byte TOPIC_RESOURCE = 2;
    private static final int TOPICS_PER_REQUEST = 200;
    private static final byte SET_ON_TOPIC = 1;

    /** Reads the settings of topics. One that cannot be read gets a blocking finding instead. */
    static CompletionStage<Map<String, CopiedSettings>> read(
            SourceCluster source, List<String> topics, BrokerSettings local, Consumer<LinkFinding> findings) {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<String, CopiedSettings> all = new TreeMap<>();
        Map<String, String> defaults = new HashMap<>();
        TopicSettings.describe(Map.of(), local)
                .forEach(each -> defaults.put(each.setting().name(), Objects.requireNonNullElse(each.value(), "")));
        CompletionStage<Void> last = CompletableFuture.completedFuture(null);
        for (int from = 0; from < topics.size(); from += TOPICS_PER_REQUEST) {
            DescribeConfigsRequest request =
                    request(topics.subList(from, Math.min(topics.size(), from + TOPICS_PER_REQUEST)));
            last = last.thenCompose(
                            done -> source.sendToAny(SourceRequest.of(request, 1, 4, DescribeConfigsResponse.class)))
                    .thenAccept(response -> response.results().forEach(result -> {
                        try {
                            all.put(
                                    result.resourceName(),
                                    of(result, defaults, local).tieredIfPossible(local));
                        } catch (InvalidSettingException | LinkException e) {
                            findings.accept(Findings.blocking(
                                    Findings.topic(result.resourceName()), LinkException.describe(e)));
                        }
                    }));
        }
        return last.thenApply(done -> all);
    }

    private static DescribeConfigsRequest request(List<String> topics) {
        return new DescribeConfigsRequest()
                .setResources(topics.stream()
                        .map(name -> new DescribeConfigsResource()
                                .setResourceType(TOPIC_RESOURCE)
                                .setResourceName(name)
                                .setConfigurationKeys(null))
                        .toList());
    }

    /** A default of the source is copied if this cluster has another, or records would expire at another time after the promotion. */
    private static CopiedSettings of(DescribeConfigsResult result, Map<String, String> defaults, BrokerSettings local) {
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        if (error != ErrorCode.NONE) {
            throw LinkException.unavailable(
                    error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                            ? SourceTopics.missingRight(result.resourceName())
                            : "the source cannot describe the topic's settings: " + error);
        }
        CopiedSettings settings = new CopiedSettings(new TreeMap<>(), new ArrayList<>());
        result.configs().forEach(each -> settings.add(each, defaults));
        TopicSettings.checkConsistency(settings.values, local);
        // A link turns the protection on unless the copy has a value, and never turns it off.
        settings.values.remove(DeletionProtection.NAME, "false");
        return settings;
    }

    private void add(DescribeConfigsResourceResult setting, Map<String, String> defaults) {
        String name = setting.name();
        boolean own = setting.configSource() == SET_ON_TOPIC;
        if (LinkedTopic.LOCAL_SETTINGS.contains(name) && !name.equals(DeletionProtection.NAME)) {
            if (own) {
                omitted.add(name + " is not copied, because each cluster has its own value");
            }
            return;
        }
        // The source's default for this one fits its own replication factor.
        if (!own && (name.equals(TopicConfigs.MIN_INSYNC_REPLICAS.name()) || !TopicConfigs.isEffective(name))) {
            return;
        }
        try {
            String value = TopicConfigs.accept(name, setting.value());
            if (own || !value.equals(defaults.get(name))) {
                values.put(name, value);
            }
        } catch (InvalidSettingException e) {
            omitted.add(name + " is not copied: " + e.getMessage());
        }
    }

    /** Returns these settings without {@code remote.storage.enable} if this cluster cannot tier the topic. */
    private CopiedSettings tieredIfPossible(BrokerSettings local) {
        try {
            TieringRules.check(Map.of(), values, local);
            return this;
        } catch (InvalidSettingException e) {
            CopiedSettings rest = new CopiedSettings(new TreeMap<>(values), new ArrayList<>(omitted));
            rest.values.remove(TieringConfigs.ENABLE.name());
            rest.omitted.add(TieringConfigs.ENABLE.name()
                    + " is not copied, so all records stay on this cluster's disks: " + e.getMessage());
            return rest;
        }
    }

    /** Returns the topic's configs with these settings. It keeps the link state, and the settings that each cluster has for itself. */
    Map<String, String> addTo(Map<String, String> configs) {
        Map<String, String> next = HiddenConfig.settingsOf(configs);
        next.keySet().retainAll(LinkedTopic.LOCAL_SETTINGS);
        values.forEach(next::putIfAbsent);
        if (LinkedTopic.failbackMillis(configs) >= 0 && TieringConfigs.isEnabled(configs)) {
            // Only the bucket has the topic's older records.
            next.put(TieringConfigs.ENABLE.name(), "true");
        }
        return HiddenConfig.withSettings(configs, next);
    }
}
