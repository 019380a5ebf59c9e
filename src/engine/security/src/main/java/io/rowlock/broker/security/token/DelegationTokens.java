package io.rowlock.broker.security.token;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The delegation tokens of the cluster, including expired ones that have not been removed yet. Immutable. */
public final class DelegationTokens {

    static final EntryKind<DelegationTokens> KIND = new EntryKind<>("delegation-token", DelegationTokens::new);

    private final Map<String, DelegationToken> byId;

    private DelegationTokens(Map<List<String>, List<String>> rows) {
        byId = DelegationToken.VALUE.decodeSorted(DelegationToken.KEY, rows);
    }

    public static DelegationTokens in(MetadataImage image) {
        return image.entries().get(KIND);
    }

    public @Nullable DelegationToken find(String id) {
        return byId.get(id);
    }

    /** Ordered by id. */
    public Collection<DelegationToken> all() {
        return byId.values();
    }
}
