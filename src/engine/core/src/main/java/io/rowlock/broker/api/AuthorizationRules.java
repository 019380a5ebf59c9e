package io.rowlock.broker.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts that authorization rules are built from. */
public final class AuthorizationRules {

    private static final UUID NO_ID = new UUID(0, 0);

    private AuthorizationRules() {}

    /** Rejects the whole request unless {@code check} returns {@link ErrorCode#NONE}. */
    public static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> whole(
            BiFunction<Access, Q, ErrorCode> check, BiFunction<Q, ErrorCode, R> failure) {
        return (context, request, reply, handler) -> {
            ErrorCode error = check.apply(context.access(), request);
            if (error == ErrorCode.NONE) {
                handler.handle(context, request, reply);
            } else {
                reply.accept(failure.apply(request, error));
            }
        };
    }

    /**
     * Removes the items that fail {@code check} from the request, and appends their errors to the response. The handler always
     * runs, so an empty list must not mean "all" to it. Allocates nothing if all items pass.
     *
     * @param <I> an item of the request, such as a topic
     * @param <E> the item's entry in the response
     */
    public static <Q extends ApiMessage, R extends ApiMessage, I, E> AuthorizationRule<Q, R> perItem(
            Function<Q, List<I>> items,
            BiConsumer<Q, List<I>> setItems,
            Function<R, List<E>> results,
            BiConsumer<R, List<E>> setResults,
            BiFunction<Access, I, ErrorCode> check,
            BiFunction<I, ErrorCode, E> failure) {
        return (context, request, reply, handler) -> {
            Access access = context.access();
            List<I> all = items.apply(request);
            int passed = 0;
            ErrorCode error = ErrorCode.NONE;
            while (passed < all.size() && (error = check.apply(access, all.get(passed))) == ErrorCode.NONE) {
                passed++;
            }
            if (passed == all.size()) {
                handler.handle(context, request, reply);
                return;
            }
            List<I> permitted = new ArrayList<>(all.subList(0, passed));
            List<E> failures = new ArrayList<>(List.of(failure.apply(all.get(passed), error)));
            for (I item : all.subList(passed + 1, all.size())) {
                error = check.apply(access, item);
                if (error == ErrorCode.NONE) {
                    permitted.add(item);
                } else {
                    failures.add(failure.apply(item, error));
                }
            }
            setItems.accept(request, permitted);
            handler.handle(context, request, response -> {
                setResults.accept(
                        response,
                        Stream.concat(results.apply(response).stream(), failures.stream())
                                .toList());
                reply.accept(response);
            });
        };
    }

    /** Lets {@code redact} remove from the response what the client may not see. It runs on the event loop. */
    public static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> redacting(
            BiConsumer<Access, R> redact) {
        return (context, request, reply, handler) -> handler.handle(
                context,
                request,
                response -> context.execute(() -> {
                    redact.accept(context.access(), response);
                    reply.accept(response);
                }));
    }

    /** Applies {@code second} to the part of a request that passes {@code first}. */
    public static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> both(
            AuthorizationRule<Q, R> first, AuthorizationRule<Q, R> second) {
        return (context, request, reply, handler) ->
                first.apply(context, request, reply, (same, rest, next) -> second.apply(same, rest, next, handler));
    }

    public static ErrorCode checkTopic(Access access, AclOperation operation, String name) {
        return access.authorize(operation, ResourceType.TOPIC, name)
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /** Checks a topic by id. An unknown id fails here, because the handler's image may be newer. */
    public static ErrorCode checkTopic(Access access, AclOperation operation, MetadataImage image, UUID id) {
        String name = topicName(image, id);
        return name == null ? ErrorCode.UNKNOWN_TOPIC_ID : checkTopic(access, operation, name);
    }

    /** Returns null if the id is unknown. */
    public static @Nullable String topicName(MetadataImage image, UUID id) {
        TopicInfo topic = image.topic(id);
        return topic == null ? null : topic.name();
    }

    /** Creates the rule of an API whose later versions have topic ids instead of names. */
    public static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> withTopicIds(
            int firstVersion, Function<Boolean, AuthorizationRule<Q, R>> rule) {
        AuthorizationRule<Q, R> byName = rule.apply(false);
        AuthorizationRule<Q, R> byId = rule.apply(true);
        return (context, request, reply, handler) ->
                (context.apiVersion() >= firstVersion ? byId : byName).apply(context, request, reply, handler);
    }

    public static boolean isSet(UUID id) {
        return !id.equals(NO_ID);
    }

    public static ErrorCode checkGroup(Access access, AclOperation operation, String groupId) {
        return access.authorize(operation, ResourceType.GROUP, groupId)
                ? ErrorCode.NONE
                : ErrorCode.GROUP_AUTHORIZATION_FAILED;
    }

    public static ErrorCode checkTransactionalId(Access access, AclOperation operation, String id) {
        return access.authorize(operation, ResourceType.TRANSACTIONAL_ID, id)
                ? ErrorCode.NONE
                : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    }

    public static ErrorCode checkCluster(Access access, AclOperation operation) {
        return access.authorizeCluster(operation) ? ErrorCode.NONE : ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    }

    public static <A, B> List<B> map(List<A> list, Function<A, B> function) {
        return list.stream().map(function).toList();
    }
}
