package io.rowlock.connector.config;

import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING;

import io.rowlock.client.GroupProtocol;
import io.rowlock.positions.Inbox;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Declares and reads the attributes that select an incoming channel's type of group. */
@ConnectorAttribute(
        name = GroupAttributes.PROTOCOL,
        type = "string",
        direction = INCOMING,
        defaultValue = "classic",
        description =
                "`classic`, `consumer` (KIP-848), or `auto`. `auto` is `consumer`, unless the broker lacks it, or `session.timeout.ms` or "
                        + "`partition.assignment.strategy` is set. With the Quarkus extension, the default is `auto`")
@ConnectorAttribute(
        name = GroupAttributes.ASSIGNOR,
        type = "string",
        direction = INCOMING,
        description =
                "The broker's assignor for the consumer protocol: `uniform` or `range`. Defaults to the broker's first one")
@ConnectorAttribute(
        name = GroupAttributes.INBOX,
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether the channel's transactional method takes its records from an [inbox](../develop/inbox.md): exactly once, and in the order of each key. `concurrency` sets the number of workers. Needs the Quarkus extension, WildFly or Open Liberty")
@ConnectorAttribute(
        name = Inbox.MAX_ATTEMPTS,
        type = "int",
        direction = INCOMING,
        defaultValue = Inbox.MAX_ATTEMPTS_DEFAULT,
        description =
                "The attempts after which a record of an inbox holds its key, or becomes a dead letter with `failure-strategy=dead-letter-queue`")
@ConnectorAttribute(
        name = Inbox.BACKOFF,
        type = "int",
        direction = INCOMING,
        defaultValue = Inbox.BACKOFF_DEFAULT,
        description =
                "The delay after the first failure of a record of an inbox, at most 1 day. It doubles up to 5 minutes")
@ConnectorAttribute(
        name = GroupAttributes.QUEUE,
        type = "boolean",
        direction = INCOMING,
        defaultValue = "false",
        description =
                "Whether the channel is a [queue](../develop/queues.md), whose workers share single records in a share group")
@ConnectorAttribute(
        name = GroupAttributes.QUEUE_ALIAS,
        type = "boolean",
        direction = INCOMING,
        description = "Another name for `share-group`, which it overrides")
@ConnectorAttribute(
        name = GroupAttributes.NACK_TYPE,
        type = "string",
        direction = INCOMING,
        description =
                "The effect of a nack on a queue: `release`, `reject` or `accept`. Defaults to `release`, or to `reject` if `failure-strategy` is set")
@ConnectorAttribute(
        name = GroupAttributes.UNREADABLE_TYPE,
        type = "string",
        direction = INCOMING,
        defaultValue = "reject",
        description = "The outcome of a queue's record that cannot be deserialized: `release`, `reject` or `accept`")
@ConnectorAttribute(
        name = GroupAttributes.RENEWAL_LIMIT,
        type = "int",
        direction = INCOMING,
        description =
                "How long a queue renews the lock of a message in process, by default without a limit. The record of an older message is delivered "
                        + "again when the lock expires. 0 turns renewal off")
public record GroupAttributes(Map<String, String> attributes) {

    public static final String NACK_TYPE = "share-group.failure-acknowledgement-type";
    public static final String UNREADABLE_TYPE = "share-group.failure-deserialization-acknowledgement-type";
    public static final String RENEWAL_LIMIT = "share-group.unprocessed-record-max-age.ms";

    static final String PROTOCOL = "group.protocol";
    static final String ASSIGNOR = "group.remote.assignor";
    static final String INBOX = "inbox";
    static final String QUEUE = "share-group";
    static final String QUEUE_ALIAS = "share-group.enabled";

    /** The attributes that only the classic protocol can apply. */
    static final List<String> CLASSIC_ONLY = List.of("session.timeout.ms", "partition.assignment.strategy");

    /** Returns an attribute's value. An empty one counts as unset. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(attributes.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** @throws IllegalArgumentException if the value is not a boolean */
    public boolean isQueue() {
        return isOn(QUEUE, get(QUEUE_ALIAS).or(() -> get(QUEUE)).orElse("false"));
    }

    /** @throws IllegalArgumentException if the value is not a boolean */
    public boolean isInbox() {
        return isOn(INBOX, get(INBOX).orElse("false"));
    }

    private static boolean isOn(String name, String value) {
        if (!value.matches("(?i)true|false")) {
            throw new IllegalArgumentException(
                    name + " must be true or false, not " + value + ". To name the group, set group.id");
        }
        return Boolean.parseBoolean(value);
    }

    /** @throws IllegalArgumentException if the protocol is unknown */
    public GroupProtocol protocol(String byDefault) {
        GroupProtocol.Incremental consumer =
                GroupProtocol.consumer().withRemoteAssignor(get(ASSIGNOR).orElse(null));
        String name = get(PROTOCOL).orElse(byDefault);
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "classic" -> GroupProtocol.classic();
            case "consumer" -> consumer;
            case "auto" ->
                CLASSIC_ONLY.stream().anyMatch(each -> get(each).isPresent())
                        ? GroupProtocol.classic()
                        : consumer.withFallback(true);
            default -> throw new IllegalArgumentException(PROTOCOL + " must be classic, consumer or auto, not " + name);
        };
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return "GroupAttributes" + attributes.keySet();
    }
}
