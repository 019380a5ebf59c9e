package io.rowlock.broker.group.classic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.message.ConsumerProtocolSubscription;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the subscribed topics from the consumer protocol metadata of a group's members. */
final class SubscriptionParser {

    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    private SubscriptionParser() {}

    /**
     * Returns the topics of all members, without invalid names. Returns null if the members are not consumers or a
     * subscription is malformed.
     *
     * @param protocol the assignor chosen, or null without members
     */
    static @Nullable Set<String> subscribedTopics(
            @Nullable String protocolType, @Nullable String protocol, Collection<ClassicMember> members) {
        if (!GroupSnapshot.CONSUMER_PROTOCOL_TYPE.equals(protocolType)) {
            return null;
        }
        Set<String> topics = new HashSet<>();
        if (protocol != null) {
            try {
                members.forEach(member -> read(member.metadata(protocol), topics));
            } catch (MalformedMessageException e) {
                return null;
            }
        }
        return Set.copyOf(topics);
    }

    private static void read(Bytes metadata, Set<String> topics) {
        ByteBuf in = Unpooled.wrappedBuffer(metadata.array());
        if (in.readableBytes() < Short.BYTES || in.readShort() < 0) {
            throw new MalformedMessageException("The subscription's version is missing or negative");
        }
        // Each version extends version 0, so future versions can be read too.
        for (String topic : ConsumerProtocolSubscription.read(in, (short) 0).topics()) {
            if (TOPIC.matcher(topic).matches()) {
                topics.add(topic);
            }
        }
    }
}
