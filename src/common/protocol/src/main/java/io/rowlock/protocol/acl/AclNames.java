package io.rowlock.protocol.acl;

import java.util.regex.Pattern;

/** The resource names with which ACLs cover what Kafka has no resource type for. */
public final class AclNames {

    /** The start of a team's name, as a resource of the type {@link ResourceType#USER}. No user has a name of this form. */
    public static final String TEAM_PREFIX = "Team:";

    private static final Pattern SUBJECT_SUFFIX = Pattern.compile("(?<=.)-(key|value)$");

    /** The owner {@code default} belongs to every run without {@code --owner}. */
    private static final Pattern TEAM = Pattern.compile("(?!default$)[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

    private AclNames() {}

    /** Returns the topic whose ACLs a subject of the schema registry follows. */
    public static String topicOfSubject(String subject) {
        return SUBJECT_SUFFIX.matcher(subject).replaceFirst("");
    }

    public static boolean isTeamName(String name) {
        return TEAM.matcher(name).matches();
    }

    /** Whether an ACL with these parts is about the membership in a team. */
    public static boolean isMembership(ResourceType type, PatternType pattern, String name, AclOperation operation) {
        return type == ResourceType.USER
                && pattern == PatternType.LITERAL
                && operation == AclOperation.ALTER
                && name.startsWith(TEAM_PREFIX)
                && isTeamName(name.substring(TEAM_PREFIX.length()));
    }
}
