package io.rowlock.broker.group.api;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that consumer, share and streams groups have in common. */
public final class EpochGroupRules {

    private EpochGroupRules() {}

    /** @param topics the topics that the heartbeat names, or null if they have not changed */
    public static ErrorCode checkHeartbeat(Access access, String groupId, @Nullable Collection<String> topics) {
        ErrorCode error = checkGroup(access, AclOperation.READ, groupId);
        if (error != ErrorCode.NONE || topics == null) {
            return error;
        }
        return topics.stream().allMatch(topic -> access.authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    @FunctionalInterface
    public interface Failure<G> {
        G of(String groupId, short errorCode, @Nullable String message);
    }

    /** Accessors for a group's entry in a describe response. */
    public record Description<G>(
            Function<G, String> groupId,
            Function<G, Stream<String>> topics,
            ToIntFunction<G> operations,
            BiFunction<G, Integer, G> setOperations,
            Failure<G> failure) {

        private G redact(Access access, G group) {
            String id = groupId.apply(group);
            if (!topics.apply(group)
                    .allMatch(topic -> access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))) {
                return failure.of(
                        id,
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(),
                        "The group has topics that the client is not authorized to describe.");
            }
            return operations.applyAsInt(group) == AuthorizedOperations.OMITTED
                    ? group
                    : setOperations.apply(group, access.authorizedOperations(ResourceType.GROUP, id));
        }
    }

    /** A client may describe a group only if it may also describe all of the group's topics. */
    public static <Q extends ApiMessage, R extends ApiMessage, G> AuthorizationRule<Q, R> describe(
            Function<Q, List<String>> groupIds,
            BiConsumer<Q, List<String>> setGroupIds,
            Function<R, List<G>> groups,
            BiConsumer<R, List<G>> setGroups,
            Description<G> description) {
        return both(
                perItem(
                        groupIds,
                        setGroupIds,
                        groups,
                        setGroups,
                        (access, groupId) -> checkGroup(access, AclOperation.DESCRIBE, groupId),
                        (groupId, error) -> description.failure().of(groupId, error.code(), null)),
                redacting((access, response) -> setGroups.accept(
                        response, map(groups.apply(response), group -> description.redact(access, group)))));
    }
}
