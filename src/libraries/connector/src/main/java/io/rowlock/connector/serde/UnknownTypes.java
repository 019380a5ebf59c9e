package io.rowlock.connector.serde;

import io.rowlock.client.IncomingRecord;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the records that a channel with {@code unknown-types=skip} passes, and logs the first of each type. Thread-safe. */
public final class UnknownTypes {

    private static final System.Logger LOG = System.getLogger(UnknownTypes.class.getName());
    private static final int LOGGED_MAX = 100;

    private final String channel;
    private final Type declared;
    private final ChannelJson json;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    private UnknownTypes(String channel, Type declared, ChannelJson json) {
        this.channel = channel;
        this.declared = declared;
        this.json = json;
    }

    /**
     * Returns null if the channel skips nothing.
     *
     * @param payloads the types that the channel reads as JSON
     * @throws IllegalArgumentException if the attribute is invalid, or the channel cannot tell the type of a record
     */
    public static @Nullable UnknownTypes of(String channel, String attribute, List<Type> payloads, ChannelJson json) {
        if (attribute.strip().equals("fail")) {
            return null;
        } else if (!attribute.strip().equals("skip")) {
            throw new IllegalArgumentException(
                    "Channel " + channel + ": unknown-types must be fail or skip, not " + attribute);
        } else if (payloads.size() != 1 || !json.hasTypes(payloads.get(0))) {
            throw new IllegalArgumentException("Channel " + channel
                    + " cannot use unknown-types=skip, because it cannot tell the type of a record. It reads "
                    + (payloads.isEmpty()
                            ? "no JSON by itself"
                            : payloads.stream().map(Type::getTypeName).toList())
                    + ". Take one sealed interface that permits the wanted types, without your own deserializer,"
                    + " or set unknown-types=fail for this channel");
        }
        return new UnknownTypes(channel, payloads.get(0), json);
    }

    /** @throws SkippedRecordException if the payload has an unknown type */
    void check(IncomingRecord record) {
        byte[] value = record.value();
        String type = value == null ? null : json.unknownType(value, declared);
        if (type == null) {
            return;
        }
        if (logged.size() < LOGGED_MAX && logged.add(type)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Channel {0} skips the records of the unknown type \"{1}\", starting with {2}",
                    channel,
                    type,
                    record);
        }
        throw new SkippedRecordException("the type " + type);
    }
}
