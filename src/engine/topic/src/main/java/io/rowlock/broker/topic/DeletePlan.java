package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the topics of a DeleteTopics request to ids, in one metadata image. A topic that is re-created under the
 * same name meanwhile is therefore not deleted. Uses Kafka's errors and messages.
 */
final class DeletePlan {

    private static final UUID NO_ID = new UUID(0, 0);

    static final Reject PROTECTED =
            new Reject(ErrorCode.POLICY_VIOLATION, "The topic is protected. " + DeletionProtection.REMEDY);

    /**
     * A topic to be deleted.
     *
     * @param byName whether the request identified it by name
     */
    record Target(String name, UUID id, boolean byName) {}

    private final List<DeletableTopicResult> rejected = new ArrayList<>();
    private final Map<UUID, Target> targets = new LinkedHashMap<>();

    private DeletePlan() {}

    /** @param earlier maps a name to the id of an earlier deletion with an unknown outcome, or to null */
    static DeletePlan of(
            List<DeleteTopicState> requested, MetadataImage image, Function<String, @Nullable UUID> earlier) {
        DeletePlan plan = new DeletePlan();
        Set<String> names = new LinkedHashSet<>();
        Set<String> duplicateNames = new LinkedHashSet<>();
        Set<UUID> ids = new LinkedHashSet<>();
        Set<UUID> duplicateIds = new LinkedHashSet<>();
        for (DeleteTopicState topic : requested) {
            String name = topic.name();
            boolean hasId = !topic.topicId().equals(NO_ID);
            if (name == null && !hasId) {
                plan.reject(null, NO_ID, ErrorCode.INVALID_REQUEST, "Neither topic name nor id were specified.");
            } else if (name == null) {
                addOnce(topic.topicId(), ids, duplicateIds);
            } else if (hasId) {
                plan.reject(
                        name,
                        topic.topicId(),
                        ErrorCode.INVALID_REQUEST,
                        "You may not specify both topic name and topic id.");
            } else {
                addOnce(name, names, duplicateNames);
            }
        }
        duplicateNames.forEach(name -> plan.reject(name, NO_ID, ErrorCode.INVALID_REQUEST, "Duplicate topic name."));
        duplicateIds.forEach(id -> plan.reject(null, id, ErrorCode.INVALID_REQUEST, "Duplicate topic id."));
        plan.resolveIds(ids, image);
        plan.resolveNames(names, image, earlier);
        plan.rejectProtected(image);
        return plan;
    }

    /** The store checks again, because the image may be outdated. */
    private void rejectProtected(MetadataImage image) {
        for (Target target : targets()) {
            TopicInfo topic = image.topic(target.id());
            if (topic != null && DeletionProtection.isOn(topic.configs())) {
                targets.remove(target.id());
                rejected.add(result(target.name(), target.id(), PROTECTED.error(), PROTECTED.message()));
            }
        }
    }

    private static <T> void addOnce(T value, Set<T> once, Set<T> more) {
        if (more.contains(value)) {
            return;
        }
        if (!once.add(value)) {
            once.remove(value);
            more.add(value);
        }
    }

    private void resolveIds(Set<UUID> ids, MetadataImage image) {
        for (UUID id : ids) {
            TopicInfo topic = image.topic(id);
            if (topic == null) {
                reject(null, id, ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_ID.defaultMessage());
            } else {
                targets.put(id, new Target(topic.name(), id, false));
            }
        }
    }

    private void resolveNames(Set<String> names, MetadataImage image, Function<String, @Nullable UUID> earlier) {
        Set<UUID> twice = new HashSet<>();
        for (String name : names) {
            TopicInfo topic = image.topic(name);
            UUID id = topic != null ? topic.id() : earlier.apply(name);
            if (id == null) {
                reject(
                        name,
                        NO_ID,
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.defaultMessage());
            } else if (targets.putIfAbsent(id, new Target(name, id, true)) != null) {
                twice.add(id);
                reject(
                        name,
                        id,
                        ErrorCode.INVALID_REQUEST,
                        "The provided topic name maps to an ID that was already supplied.");
            }
        }
        targets.keySet().removeAll(twice);
    }

    private void reject(@Nullable String name, UUID id, ErrorCode error, String message) {
        rejected.add(result(name, id, error, message));
    }

    /** Rejects the targets whose partitions the client's mutation quota does not admit. */
    void applyQuota(MetadataImage image, IntPredicate admit) {
        for (Target target : targets()) {
            TopicInfo topic = image.topic(target.id());
            if (topic != null && !admit.test(topic.partitions().size())) {
                targets.remove(target.id());
                rejected.add(result(
                        target.name(), target.id(), Reject.QUOTA_EXCEEDED.error(), Reject.QUOTA_EXCEEDED.message()));
            }
        }
    }

    List<Target> targets() {
        return List.copyOf(targets.values());
    }

    /** The response for the {@code outcomes} of the {@link #targets}. */
    DeleteTopicsResponse response(List<TopicDeleter.Outcome> outcomes) {
        List<DeletableTopicResult> results = new ArrayList<>(rejected);
        int i = 0;
        for (Target target : targets.values()) {
            TopicDeleter.Outcome outcome = outcomes.get(i++);
            if (outcome instanceof TopicDeleter.Outcome.Rejected failed) {
                results.add(result(
                        target.name(),
                        target.id(),
                        failed.rejection().error(),
                        failed.rejection().message()));
            } else {
                results.add(result(target.name(), target.id(), ErrorCode.NONE, null));
            }
        }
        return new DeleteTopicsResponse().setResponses(results);
    }

    /** The response that rejects all topics with one error. */
    static DeleteTopicsResponse rejectAll(List<DeleteTopicState> requested, Reject rejection) {
        List<DeletableTopicResult> results = new ArrayList<>(requested.size());
        for (DeleteTopicState topic : requested) {
            results.add(result(topic.name(), topic.topicId(), rejection.error(), rejection.message()));
        }
        return new DeleteTopicsResponse().setResponses(results);
    }

    private static DeletableTopicResult result(
            @Nullable String name, UUID id, ErrorCode error, @Nullable String message) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
