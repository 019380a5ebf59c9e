package io.rowlock.broker.group.store;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What every {@link GroupStore} asks of what it is given to write. */
public final class GroupWriteValidator {

    /** Of a group's id in UTF-8: what fits into an index. */
    public static final int GROUP_ID_BYTES_MAX = 2_000;

    private static final int CHAR_BYTES_MAX = 3;

    private GroupWriteValidator() {}

    /** Whether the {@linkplain StoredText stored form} of this group id fits {@link #GROUP_ID_BYTES_MAX}. */
    public static boolean isValidGroupId(String id) {
        if (id.length() > GROUP_ID_BYTES_MAX) {
            return false;
        }
        String stored = StoredText.encodeGroupId(id);
        return stored.length() <= GROUP_ID_BYTES_MAX / CHAR_BYTES_MAX
                || stored.getBytes(StandardCharsets.UTF_8).length <= GROUP_ID_BYTES_MAX;
    }

    /** Throws {@link IllegalArgumentException} unless these groups can be kept under the slots of {@code held}. */
    public static void checkGroups(Map<Integer, Long> held, List<GroupSnapshot> groups) {
        groups.forEach(group -> checkGroup(held, group.groupId()));
    }

    /**
     * What is left of a batch of commits when of several for the same key only the last counts. Throws {@link
     * IllegalArgumentException} unless they can be kept under the slots of {@code held}.
     */
    public static Collection<OffsetCommit> lastPerKey(Map<Integer, Long> held, List<OffsetCommit> commits) {
        Map<OffsetKey, OffsetCommit> last = new LinkedHashMap<>(commits.size() * 2);
        for (OffsetCommit commit : commits) {
            checkGroup(held, commit.key().groupId());
            last.put(commit.key(), commit);
        }
        return last.values();
    }

    /** Throws {@link IllegalArgumentException} unless the group's slot is among {@code held} and its id can be kept. */
    public static void checkGroup(Map<Integer, Long> held, String groupId) {
        if (!isValidGroupId(groupId)) {
            throw new IllegalArgumentException("A group's id has at most " + GROUP_ID_BYTES_MAX
                    + " bytes; this one has " + groupId.length() + " characters: '" + groupId + "'");
        }
        if (!held.containsKey(GroupSlots.of(groupId))) {
            throw new IllegalArgumentException("Slot " + GroupSlots.of(groupId) + " of group '" + groupId
                    + "' is not among those under which it is written");
        }
    }
}
