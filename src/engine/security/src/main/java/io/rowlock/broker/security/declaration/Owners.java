package io.rowlock.broker.security.declaration;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.List;
import java.util.Map;

/**
 * The entries that record owners. They are separate from the objects, so Kafka's APIs and links need not know them. A restore treats
 * them as rights, and so always takes them from the same version as the users and ACLs.
 */
public final class Owners {

    public static final long NO_REVISION = -1;

    /** The most owners with a revision. */
    static final int MAX_REVISIONS = 10_000;

    /** The most owned objects of one kind. Topics and subjects can be declared without existing, so nothing else bounds them. */
    static final int MAX_OBJECTS = 100_000;

    /** The key of an owner, a user, a topic or a subject. */
    static final Layout<String> NAME_KEY = Layout.of("name", TEXT);

    static final Layout<String> OWNER_VALUE = Layout.of("owner", TEXT);
    static final Layout<Long> REVISION_VALUE = Layout.of("revision", LONG);

    /** The revision of each owner. The view {@code v_declarations} reads it too. */
    static final EntryKind<Map<List<String>, List<String>>> REVISIONS = new EntryKind<>("owner-revision", rows -> rows);

    private Owners() {}

    /** The owner of each object, by the object's own key. The view {@code v_declarations} reads it too. */
    static EntryKind<Map<List<String>, List<String>>> of(ObjectKind kind) {
        return new EntryKind<>("owned-" + kind.label(), rows -> rows);
    }
}
