package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.ListDeletedTopicsRequest;
import io.rowlock.protocol.message.ListDeletedTopicsResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.util.List;

/** Deletes and restores the topics of a site through its APIs. */
public record SiteTopics(SimSite site) {
    public ErrorCode delete(String topic) {
        var request = new DeleteTopicsRequest().setTopicNames(List.of(topic)).setTimeoutMs(3_000);
        return ErrorCode.forCode(site.call(5, request, DeleteTopicsResponse.class, any -> true)
                .responses()
                .get(0)
                .errorCode());
    }

    public RestoreTopicRequest request(String topic) {
        return new RestoreTopicRequest().setName(topic).setTarget(topic).setAttemptId(site.world.random.uuid());
    }

    public RestoreTopicResponse send(RestoreTopicRequest request) {
        return site.call(0, request, RestoreTopicResponse.class, any -> true);
    }

    /** Returns when the topic exists. */
    public RestoreTopicResponse restore(RestoreTopicRequest request) {
        RestoreTopicResponse started = send(request);
        assertThat(started.errorMessage()).isNull();
        site.await(() -> TopicRestore.in(site.image()), () -> site.image().topic(started.topicId()) != null);
        return started;
    }

    public List<ListDeletedTopicsResponse.DeletedTopic> deleted() {
        return site.call(
                        0,
                        new ListDeletedTopicsRequest(),
                        ListDeletedTopicsResponse.class,
                        response -> response.errorCode() == 0)
                .topics();
    }
}
