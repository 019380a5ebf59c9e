package io.rowlock.broker.topic;

import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import java.util.HashMap;
import java.util.Map;

/** The {@link ChangeAudit} of each API that changes topics. */
public final class TopicAudit {

    private TopicAudit() {}

    public static void createTopics(
            CreateTopicsRequest request, CreateTopicsResponse response, ChangeAudit.Attempts attempts) {
        if (!request.validateOnly()) {
            response.topics().forEach(topic -> attempts.add(topic.errorCode(), () -> "create topic " + topic.name()));
        }
    }

    public static void deleteTopics(
            DeleteTopicsRequest request, DeleteTopicsResponse response, ChangeAudit.Attempts attempts) {
        response.responses().forEach(topic -> attempts.add(topic.errorCode(), () -> "delete topic " + topic.name()));
    }

    public static void createPartitions(
            CreatePartitionsRequest request, CreatePartitionsResponse response, ChangeAudit.Attempts attempts) {
        if (!request.validateOnly()) {
            Map<String, Integer> counts = new HashMap<>();
            request.topics().forEach(topic -> counts.put(topic.name(), topic.count()));
            response.results()
                    .forEach(topic -> attempts.add(
                            topic.errorCode(),
                            () -> "extend topic " + topic.name() + " to " + counts.get(topic.name()) + " partitions"));
        }
    }
}
