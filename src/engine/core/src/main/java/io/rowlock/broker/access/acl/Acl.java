package io.rowlock.broker.access.acl;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.protocol.acl.AclMismatch;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.AddressRange;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Allows or denies one operation on a resource pattern.
 *
 * @param principal {@code type:name}, or {@link #ANY_PRINCIPAL}
 * @param host an IP address, a CIDR range, or {@link #WILDCARD}
 */
public record Acl(
        ResourceType resourceType,
        PatternType patternType,
        String resourceName,
        String principal,
        String host,
        AclOperation operation,
        Permission permission) {

    public static final String WILDCARD = "*";
    public static final String ANY_PRINCIPAL = "User:*";

    private static final int KEY_FIELDS = 7;

    private static final Layout<Acl> KEY = Layout.of(f -> new Acl(
            f.field("resourceType", FieldType.name(ResourceType.class), Acl::resourceType),
            f.field("patternType", FieldType.name(PatternType.class), Acl::patternType),
            f.field("resourceName", TEXT, Acl::resourceName),
            f.field("principal", TEXT, Acl::principal),
            f.field("host", TEXT, Acl::host),
            f.field("operation", FieldType.name(AclOperation.class), Acl::operation),
            f.field("permission", FieldType.name(Permission.class), Acl::permission)));

    /** Tells the key of an ACL from the shorter one of a quota. */
    public static boolean isKey(List<String> key) {
        return key.size() == KEY_FIELDS;
    }

    public static Acl fromKey(List<String> key) {
        return KEY.decode(key);
    }

    /** The key of the stored entry, whose value lists the links that copied it. The view {@code rowlock.v_acls} reads it too. */
    public List<String> key() {
        return KEY.encode(this);
    }

    /** Returns why this ACL cannot be stored, or null. */
    public @Nullable String problem() {
        String key = String.join("", key());
        if (key.getBytes(StandardCharsets.UTF_8).length > EntryEditor.MAX_KEY_BYTES) {
            return "An ACL can have at most " + EntryEditor.MAX_KEY_BYTES + " bytes.";
        }
        if (key.indexOf('\0') >= 0) {
            return "An ACL cannot contain a NUL character.";
        }
        if (resourceName.isEmpty()) {
            return "The resource name is empty.";
        }
        if (resourceType == ResourceType.CLUSTER && !resourceName.equals(ResourceType.CLUSTER_NAME)) {
            return "The cluster resource must be named " + ResourceType.CLUSTER_NAME + ", not '" + resourceName + "'.";
        }
        if (principal.indexOf(':') < 0) {
            return "Principal '" + principal + "' has no type. Write it like User:alice.";
        }
        if (host.isEmpty() || (host.contains("/") && AddressRange.parse(host) == null)) {
            return "Host '" + host + "' is invalid. Write *, an IP address, or a range like 10.0.0.0/8.";
        }
        return null;
    }

    /** Returns why this ACL matches no request, or null. Kafka's API stores it all the same. */
    @Nullable
    String mismatch() {
        return AclMismatch.of(resourceType, patternType, resourceName, principal, host, operation, permission);
    }

    /** Whether the pattern selects the resource of that name. */
    public boolean covers(String name) {
        return patternType == PatternType.PREFIXED
                ? name.startsWith(resourceName)
                : resourceName.equals(name) || resourceName.equals(WILDCARD);
    }

    /** The form in the audit log. */
    @Override
    public String toString() {
        return permission + " " + operation + " on " + patternType + " " + resourceType.describe(resourceName) + " for "
                + principal + " from " + host;
    }
}
