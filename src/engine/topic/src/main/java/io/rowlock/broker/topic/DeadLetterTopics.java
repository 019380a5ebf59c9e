package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The names and settings of dead-letter topics. */
public final class DeadLetterTopics {

    /** The limit for one dead letter, which must fit into a request between nodes. */
    public static final int RECORD_BYTES_MAX = 64 << 20;

    /** The start of the connector's default names. */
    private static final String CHANNEL_PREFIX = "dead-letter-topic-";

    private static final int HASH_LENGTH = 8;

    /** A dead letter may be the only copy of its record. It also adds headers, so the source topic's size limit would not suffice. */
    private static final Map<String, String> CONFIGS = Map.of(
            "retention.ms", "-1",
            "cleanup.policy", "delete",
            "message.timestamp.type", "CreateTime",
            "max.message.bytes", Integer.toString(RECORD_BYTES_MAX));

    private DeadLetterTopics() {}

    /** Whether the name has the form of a queue's or a channel's default dead-letter topic. */
    public static boolean isDefaultName(String topic, GroupSettings.DeadLetters settings) {
        return topic.startsWith(settings.defaultPrefix()) || topic.startsWith(CHANNEL_PREFIX);
    }

    /** The settings of an auto-created topic. A reader of dead letters can cause its creation before the first letter does. */
    public static Map<String, String> configsForAutoCreation(String topic, GroupSettings.DeadLetters settings) {
        if (topic.startsWith(settings.defaultPrefix())) {
            return configsForGroup();
        }
        return isDefaultName(topic, settings) ? CONFIGS : Map.of();
    }

    /** The settings of a topic that is created for a share group. */
    public static Map<String, String> configsForGroup() {
        Map<String, String> configs = new HashMap<>(CONFIGS);
        configs.put(TopicConfigs.DEAD_LETTER_GROUP_ENABLE.name(), "true");
        return configs;
    }

    /** Returns a share group's dead-letter topic, which need not exist. Empty if it has none. */
    public static String nameOf(String groupId, GroupSettings.DeadLetters settings, MetadataImage image) {
        if (settings.topic() != null) {
            return settings.topic();
        }
        String plain = settings.defaultPrefix() + groupId;
        String hashed = withHash(plain);
        TopicInfo existing = image.topic(plain);
        if (existing != null) {
            // Without the setting, the topic may be another application's, whose readers must not see this group's
            // records.
            return acceptsGroups(existing) ? plain : hashed;
        }
        return TopicNames.problem(plain) != null || image.topic(hashed) != null ? hashed : plain;
    }

    public static boolean acceptsGroups(TopicInfo topic) {
        return Boolean.parseBoolean(topic.configs().get(TopicConfigs.DEAD_LETTER_GROUP_ENABLE.name()));
    }

    /** Like {@link #nameOf}, but avoids a default name that collides with another topic's, as {@code a.b} does with {@code a_b}. */
    public static String nameToUse(String groupId, GroupSettings.DeadLetters settings, MetadataImage image) {
        String name = nameOf(groupId, settings, image);
        if (settings.topic() != null || image.topic(name) != null) {
            return name;
        }
        String key = TopicInfo.collisionKey(name);
        return image.topics().stream()
                        .anyMatch(other -> TopicInfo.collisionKey(other.name()).equalsIgnoreCase(key))
                ? withHash(settings.defaultPrefix() + groupId)
                : name;
    }

    /** Returns a valid topic name. The hash separates the groups whose ids differ only in replaced or omitted characters. */
    private static String withHash(String name) {
        String valid = name.replaceAll("[^a-zA-Z0-9._-]", "-");
        String hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        return valid.substring(0, Math.min(valid.length(), TopicNames.LENGTH_MAX - HASH_LENGTH - 1)) + "-"
                + hash.substring(0, HASH_LENGTH);
    }
}
