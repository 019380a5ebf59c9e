package io.rowlock.admin;

import io.rowlock.protocol.message.ListDeletedTopicsRequest;
import io.rowlock.protocol.message.ListDeletedTopicsResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists deleted topics, and restores them. */
public final class TopicRestores {
    private TopicRestores() {}

    /** @param restoresOnly whether to omit the deleted topics, which need the bucket */
    public static ListDeletedTopicsResponse list(AdminSession session, boolean restoresOnly) {
        return session.call(
                new ListDeletedTopicsRequest().setRestoresOnly(restoresOnly),
                ListDeletedTopicsResponse.class,
                response -> {
                    AdminErrors.check(response.errorCode(), response.errorMessage(), "list the deleted topics");
                    return response;
                });
    }

    /**
     * @param target null for the same name
     * @param formerId null for the last topic of that name
     */
    public static RestoreTopicRequest request(String topic, @Nullable String target, @Nullable String formerId) {
        RestoreTopicRequest request = new RestoreTopicRequest()
                .setName(topic)
                .setTarget(Objects.requireNonNullElse(target, topic))
                .setAttemptId(UUID.randomUUID());
        if (formerId == null) {
            return request;
        }
        if (!formerId.matches("[A-Za-z0-9_-]{22}")) {
            throw CommandException.usage("The topic id is invalid: copy it from the list of deleted topics.");
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(formerId));
        return request.setFormerId(new UUID(bytes.getLong(), bytes.getLong()));
    }

    /** Does not wait for the restore. */
    public static RestoreTopicResponse send(AdminSession session, RestoreTopicRequest request) {
        return session.call(request, RestoreTopicResponse.class, response -> {
            AdminErrors.check(
                    response.errorCode(),
                    response.errorMessage(),
                    (request.cancel() ? "cancel the restore of " : "restore the topic ") + request.name());
            return response;
        });
    }
}
