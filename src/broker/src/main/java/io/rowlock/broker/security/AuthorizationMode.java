package io.rowlock.broker.security;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides whether ACLs are enforced: on every node and listener, as soon as one registered node has a listener that authenticates. */
public final class AuthorizationMode {

    /** {@code [node id] -> []} for each node that has such a listener. */
    private static final EntryKind<Boolean> ENFORCED = new EntryKind<>("authenticating-node", rows -> !rows.isEmpty());

    private AuthorizationMode() {}

    public static boolean isEnforced(MetadataImage image) {
        return image.entries().get(ENFORCED);
    }

    /** Stores whether a node has a listener that authenticates. */
    public static void declare(EntryEditor entries, int nodeId, boolean authenticates) {
        List<String> key = List.of(Integer.toString(nodeId));
        entries.update(
                ENFORCED, authenticates ? Map.of(key, List.of()) : Map.of(), authenticates ? Set.of() : Set.of(key));
    }
}
