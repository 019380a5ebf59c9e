package io.rowlock.broker.cluster.security;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The registered nodes that have a client listener that authenticates. */
public final class AuthenticatingNodes {

    /** A node's authorization settings. Only {@code rowlock.consume} reads them. */
    record Authorization(boolean allowIfNoAcl, List<String> superUsers) {}

    static final Layout<Authorization> VALUE = Layout.of(f -> new Authorization(
            f.field("allowIfNoAcl", BOOLEAN, Authorization::allowIfNoAcl),
            f.rest("superUser", TEXT, Authorization::superUsers)));

    /** Whether there is any. */
    public static final EntryKind<Boolean> ANY = new EntryKind<>("authenticating-node", rows -> !rows.isEmpty());

    private AuthenticatingNodes() {}

    public static List<Integer> in(MetadataEntries entries) {
        return entries.rows(ANY.name()).keySet().stream()
                .map(NodeInfo.KEY::decode)
                .toList();
    }

    public static List<String> key(int nodeId) {
        return NodeInfo.KEY.encode(nodeId);
    }

    public static void declare(EntryEditor entries, int nodeId, boolean authenticates) {
        declare(entries, nodeId, authenticates, List.of());
    }

    static void declare(EntryEditor entries, int nodeId, boolean authenticates, List<String> value) {
        List<String> key = key(nodeId);
        entries.update(ANY, authenticates ? Map.of(key, value) : Map.of(), authenticates ? Set.of() : Set.of(key));
    }
}
