package io.rowlock.cli.apply;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.cli.declaration.Declarations;
import io.rowlock.cli.declaration.Declarations.Topic;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the topics that services need and the cluster lacks. One that the user may not describe is left to its own team. */
final class NeededTopics {

    private final Set<String> missing = new HashSet<>();
    private final Map<String, Integer> partitions = new HashMap<>();

    private NeededTopics() {}

    static List<Topic> toCreate(AdminSession session, Declarations declared) {
        Declarations.Needs needs = declared.needs();
        if (needs.topics().isEmpty()) {
            return List.of();
        }
        MetadataRequest request = new MetadataRequest()
                .setAllowAutoTopicCreation(false)
                .setTopics(Stream.concat(needs.topics().stream().map(Topic::name), needs.models().values().stream())
                        .distinct()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
        NeededTopics found = session.call(request, MetadataResponse.class, NeededTopics::read);
        declared.topics().stream()
                .filter(topic -> topic.partitions() != Declarations.UNSPECIFIED)
                .forEach(topic -> found.partitions.put(topic.name(), topic.partitions()));
        return needs.topics().stream()
                .filter(topic -> found.missing.contains(topic.name()))
                .map(topic -> new Topic(
                        topic.location(),
                        topic.name(),
                        found.partitions.getOrDefault(needs.models().get(topic.name()), Declarations.UNSPECIFIED),
                        topic.replicas(),
                        topic.config()))
                .toList();
    }

    private static NeededTopics read(MetadataResponse response) {
        AdminErrors.check(response.errorCode(), null, "describe the topics");
        NeededTopics found = new NeededTopics();
        for (MetadataResponseTopic topic : response.topics()) {
            String name = String.valueOf(topic.name());
            if (topic.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                found.missing.add(name);
            } else if (topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                AdminErrors.check(topic.errorCode(), null, "describe the topic " + name);
                found.partitions.put(name, topic.partitions().size());
            }
        }
        return found;
    }
}
