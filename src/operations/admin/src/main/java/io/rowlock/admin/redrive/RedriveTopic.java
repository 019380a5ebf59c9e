package io.rowlock.admin.redrive;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The name and the headers of the topic that returns dead letters to one group. The consumers' side of this contract is {@code RedriveTopics} in
 * the module {@code positions}. The two share no code, because the Spring starter has no other module of Rowlock, and a node must not have that one.
 */
public final class RedriveTopic {

    static final String PREFIX = "redrive.";

    /** The prefix of the headers {@code topic}, {@code partition} and {@code offset}, which locate the original of a copy. */
    static final String HEADER_PREFIX = "redrive-";

    private static final int NAME_MAX = 249;
    private static final int HASH_LENGTH = 12;

    private RedriveTopic() {}

    /** Returns the start of the names of a group's topics, up to the dot after the group. */
    public static String prefix(String group) {
        return PREFIX + group.replaceAll("[^A-Za-z0-9_-]", "-");
    }

    /** The name ends with a hash if it could otherwise be invalid, or belong to another group too. */
    public static String name(String group, String topic) {
        String name = prefix(group) + "." + topic;
        if (prefix(group).equals(PREFIX + group) && name.length() <= NAME_MAX) {
            return name;
        }
        String hash = UUID.nameUUIDFromBytes((topic + " " + group).getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, HASH_LENGTH);
        return name.substring(0, Math.min(name.length(), NAME_MAX - HASH_LENGTH - 1)) + "-" + hash;
    }
}
