package io.rowlock.protocol.acl;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mistakes with which an ACL matches no request, so that a DENY blocks nothing. Rowlock's interfaces reject such an ACL,
 * and {@code rowlock doctor} lists the stored ones.
 */
public final class AclMismatch {

    private static final String ALL = "*";
    private static final String USER = "User:";

    /** Also matches the no-break and zero-width spaces of pasted text. */
    private static final Pattern OUTER_SPACES = Pattern.compile("\\A[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+\\z");

    /** The registry authorizes its subjects as topics, and those are also named after types and files. A list or a pattern is a mistake. */
    private static final Pattern TOPIC_OR_SUBJECT = Pattern.compile("[^\\p{Cc}\\p{Z},*]{1,512}");

    /** A certificate's name has no space after its commas. */
    private static final Pattern SPACED_NAME = Pattern.compile("[A-Z]+=.*[^\\\\], +[A-Z]+=.*");

    private AclMismatch() {}

    public static String trim(String typed) {
        return OUTER_SPACES.matcher(typed).replaceAll("");
    }

    /** Trims both the type and the name. */
    public static String trimPrincipal(String typed) {
        return Stream.of(typed.split(":", 2)).map(AclMismatch::trim).collect(Collectors.joining(":"));
    }

    /** Returns the mistake and its correction, or null if the ACL can match. */
    public static @Nullable String of(
            ResourceType type,
            PatternType pattern,
            String name,
            String principal,
            String host,
            AclOperation operation,
            Permission permission) {
        String problem = ofPrincipal(principal);
        if (problem == null && AclNames.isMembership(type, pattern, name, operation)) {
            return permission == Permission.ALLOW && principal.equals(USER + ALL)
                    ? "The principal 'User:*' cannot be a member of a team. Name each user."
                    : ofHost(host);
        }
        if (problem == null) {
            problem = ofResource(type, pattern == PatternType.PREFIXED, name);
        }
        if (problem == null) {
            problem = ofHost(host);
        }
        return problem == null ? ofOperation(type, operation, permission) : problem;
    }

    private static @Nullable String ofPrincipal(String principal) {
        String subject = "The principal '" + principal + "' ";
        if (!principal.startsWith(USER)) {
            return subject + (principal.contains(":") ? "has a type other than User" : "has no type")
                    + ". Write it like User:alice.";
        }
        String name = principal.substring(USER.length());
        if (name.isEmpty()) {
            return subject + "has no name. Write it like User:alice.";
        }
        if (!trim(name).equals(name)) {
            return subject + "has a space at the start or end of its name. Remove it.";
        }
        if (!name.equals(ALL) && looksLikeWildcard(name)) {
            return subject + "has a *, which is a wildcard only in User:*. Name each user.";
        }
        return SPACED_NAME.matcher(name).matches()
                ? subject + "has a space after a comma, unlike the name of a certificate. Remove it."
                : null;
    }

    private static @Nullable String ofResource(ResourceType type, boolean prefixed, String name) {
        String subject = "The " + (prefixed ? "prefix" : "name") + " '" + name + "' ";
        if (name.equals(ALL)) {
            return prefixed ? subject + "is no wildcard. To cover all resources, use * as an exact name." : null;
        }
        if (name.isEmpty() || !trim(name).equals(name)) {
            return subject + "is empty, or has a space at its start or end. Correct it.";
        }
        if (type == ResourceType.USER) {
            return prefixed && USER.startsWith(name) ? null : ofTokenOwner(name);
        }
        if (looksLikeWildcard(name)) {
            return subject + "has a *, which is a wildcard only on its own. Use a prefix without the *.";
        }
        return type != ResourceType.TOPIC || TOPIC_OR_SUBJECT.matcher(name).matches()
                ? null
                : subject
                        + "fits no topic. Name one topic or prefix of at most 512 characters, without *, commas or spaces.";
    }

    /** Within a name, a * is legal, as in CN=*.example.com. */
    private static boolean looksLikeWildcard(String name) {
        return name.startsWith(ALL) || name.endsWith(ALL);
    }

    private static @Nullable String ofTokenOwner(String name) {
        return name.equals(USER + ALL)
                ? "The name 'User:*' is no wildcard for the tokens of users. Write *."
                : ofPrincipal(name);
    }

    private static @Nullable String ofHost(String host) {
        AddressRange range = AddressRange.parse(host);
        return host.equals(ALL) || (range != null && !range.isUnused())
                ? null
                : "The host '" + host + "' is not the IP address of a client. Write *, an address like 10.0.0.7 or ::1,"
                        + " or a range like 10.0.0.0/8.";
    }

    private static @Nullable String ofOperation(ResourceType type, AclOperation operation, Permission permission) {
        return type.has(operation, permission)
                ? null
                : "The resource type " + type + " has no operation " + operation + ". Use one of "
                        + Stream.of(AclOperation.values())
                                .filter(own -> type.has(own, Permission.DENY))
                                .map(Enum::name)
                                .collect(Collectors.joining(", "))
                        + ".";
    }
}
