package io.rowlock.broker.topic.metadata;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.topic.metadata.ListenerView.PartitionState;
import io.rowlock.broker.topic.metadata.ListenerView.VersionRules;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The topics of one Metadata response. */
final class MetadataTopics {

    private static final UUID NO_ID = new UUID(0, 0);

    private final MetadataImage image;
    private final ListenerView view;
    private final VersionRules rules;
    private final Access access;
    private final boolean includeOperations;

    MetadataTopics(
            MetadataImage image, ListenerView view, VersionRules rules, Access access, boolean includeOperations) {
        this.image = image;
        this.view = view;
        this.rules = rules;
        this.access = access;
        this.includeOperations = includeOperations;
    }

    static boolean hasId(MetadataRequestTopic topic) {
        return !topic.topicId().equals(NO_ID);
    }

    /** The errors for unknown topics that are not auto-created. */
    static Map<String, ErrorCode> unknown(Collection<String> names) {
        Map<String, ErrorCode> errors = new HashMap<>();
        for (String name : names) {
            errors.put(
                    name,
                    TopicNames.problem(name) == null
                            ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                            : ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        return errors;
    }

    List<MetadataResponseTopic> all() {
        List<MetadataResponseTopic> results = new ArrayList<>(image.topics().size());
        for (TopicInfo topic : image.topics()) {
            if (access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
                results.add(known(topic));
            }
        }
        return results;
    }

    /** As in Kafka, a request with any topic id is served by id only. Entries without an id are skipped. */
    List<MetadataResponseTopic> byId(List<MetadataRequestTopic> requested) {
        List<MetadataResponseTopic> results = new ArrayList<>(requested.size());
        Set<UUID> seen = new HashSet<>();
        for (MetadataRequestTopic each : requested) {
            if (hasId(each) && seen.add(each.topicId())) {
                TopicInfo topic = image.topic(each.topicId());
                if (topic != null && mayDescribe(topic.name())) {
                    results.add(known(topic));
                } else {
                    ErrorCode error = topic == null ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
                    results.add(new MetadataResponseTopic()
                            .setErrorCode(error.code())
                            .setName(null)
                            .setTopicId(each.topicId()));
                }
            }
        }
        return results;
    }

    /** @param whenMissing maps all unknown names to their errors */
    List<MetadataResponseTopic> byName(
            List<MetadataRequestTopic> requested, Function<Collection<String>, Map<String, ErrorCode>> whenMissing) {
        List<MetadataResponseTopic> results = new ArrayList<>(requested.size());
        Set<String> seen = new HashSet<>();
        Set<String> missing = new LinkedHashSet<>();
        for (MetadataRequestTopic each : requested) {
            String name = each.name();
            if (name != null && !seen.add(name)) {
                continue;
            }
            TopicInfo topic = name == null ? null : image.topic(name);
            if (name == null) {
                results.add(failed(null, ErrorCode.INVALID_REQUEST));
            } else if (!mayDescribe(name)) {
                results.add(new MetadataResponseTopic()
                        .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                        .setName(name));
            } else if (topic == null) {
                missing.add(name);
            } else {
                results.add(known(topic));
            }
        }
        if (!missing.isEmpty()) {
            Map<String, ErrorCode> errors = whenMissing.apply(missing);
            for (String name : missing) {
                results.add(failed(name, errors.getOrDefault(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)));
            }
        }
        return results;
    }

    private boolean mayDescribe(String name) {
        return access.authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
    }

    private int operations(@Nullable String name) {
        return includeOperations && name != null
                ? access.authorizedOperations(ResourceType.TOPIC, name)
                : AuthorizedOperations.OMITTED;
    }

    private MetadataResponseTopic failed(@Nullable String name, ErrorCode error) {
        return new MetadataResponseTopic()
                .setErrorCode(error.code())
                .setName(name)
                .setIsInternal(name != null && TopicNames.isInternal(name))
                .setTopicAuthorizedOperations(operations(name));
    }

    private MetadataResponseTopic known(TopicInfo topic) {
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        for (PartitionInfo partition : topic.partitions()) {
            PartitionState state = view.state(partition, rules);
            partitions.add(new MetadataResponsePartition()
                    .setErrorCode(state.error().code())
                    .setPartitionIndex(partition.index())
                    .setLeaderId(state.leader())
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setReplicaNodes(state.replicas())
                    .setIsrNodes(state.inSyncReplicas())
                    .setOfflineReplicas(state.offlineReplicas()));
        }
        return new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(topic.internal())
                .setPartitions(partitions)
                .setTopicAuthorizedOperations(operations(topic.name()));
    }
}
