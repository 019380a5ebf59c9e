package io.rowlock.broker.consumer;

import java.util.regex.Pattern;

/**
 * Recognizes the groups that no consumer will return to. Retention does not wait for them, and their offsets expire sooner. The
 * regular expressions mean the same in Java and in PostgreSQL.
 */
public final class TemporaryGroups {

    /** The groups of Kafka's tools, and those in which redrives store their progress. */
    public static final String TOOL_ID = "^(console|perf)-(share-)?consumer(-[0-9]+)?$|^rowlock-redrive[.]";

    /** Contains a UUID, with or without hyphens. */
    public static final String GENERATED_ID = "[0-9a-fA-F]{8}(-?[0-9a-fA-F]{4}){3}-?[0-9a-fA-F]{12}";

    private static final Pattern TOOL = Pattern.compile(TOOL_ID);
    private static final Pattern GENERATED = Pattern.compile(GENERATED_ID);

    private TemporaryGroups() {}

    /** @param isReused whether use has shown that the id outlives a process, so that a UUID in it was not generated at the start */
    public static boolean isTemporary(String groupId, boolean isReused) {
        return TOOL.matcher(groupId).find()
                || (!isReused && GENERATED.matcher(groupId).find());
    }
}
