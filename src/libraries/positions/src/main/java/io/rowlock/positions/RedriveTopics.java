package io.rowlock.positions;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/**
 * The topics that return dead letters to one group. A copy in the source topic would reach all its readers, and most of them know no header
 * that tells them to skip it. A redrive therefore creates a topic for the group, which the group's consumers look for.
 */
public final class RedriveTopics {

    public static final String PREFIX = "redrive.";

    /** The prefix of the headers {@code topic}, {@code partition} and {@code offset}, which locate the original of a copy. */
    public static final String HEADER_PREFIX = "redrive-";

    /** How often a consumer checks whether its redrive topic exists. */
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** The pause after a failure, such as a missing right. Each denial is a line in a node's log. */
    public static final Duration FAILURE_PAUSE = Duration.ofSeconds(30);

    private static final int NAME_MAX = 249;
    private static final int HASH_LENGTH = 12;

    private RedriveTopics() {}

    /** The name ends with a hash if it could otherwise be invalid, or belong to another group too. */
    public static String name(String group, String topic) {
        String plainGroup = group.replaceAll("[^A-Za-z0-9_-]", "-");
        String name = PREFIX + plainGroup + "." + topic;
        if (plainGroup.equals(group) && name.length() <= NAME_MAX) {
            return name;
        }
        String hash = UUID.nameUUIDFromBytes((topic + " " + group).getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, HASH_LENGTH);
        return name.substring(0, Math.min(name.length(), NAME_MAX - HASH_LENGTH - 1)) + "-" + hash;
    }
}
