package io.rowlock.broker.security.sasl;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.security.token.TokenRules;
import io.rowlock.protocol.acl.Permission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What happens when users lose their last credential. */
final class DeletedUsers {

    /** The names that a node must not create from its settings: those that it has created once, and those of deleted super users. */
    private static final EntryKind<Set<List<String>>> USED_NAMES = new EntryKind<>("used-admin-name", Map::keySet);

    private DeletedUsers() {}

    static boolean isUsedName(EntryEditor entries, String user) {
        return entries.get(USED_NAMES).contains(List.of(user));
    }

    /** For a user of the settings, who may be no super user any more when it is deleted. */
    static void rememberUsedName(EntryEditor entries, String user) {
        if (entries.get(FeatureLevels.FINALIZED).isEnabled(Feature.SAFE_DEFAULTS)) {
            entries.update(USED_NAMES, Map.of(List.of(user), List.of()), Set.of());
        }
    }

    static void record(
            EntryEditor entries, Set<String> users, Administrators administrators, OrphanedRights.Author author) {
        TokenRules.removeOfUsers(entries, users);
        // A node of release 1.2.0 would not resolve the orphans that it deletes or grants.
        if (users.isEmpty() || !entries.get(FeatureLevels.FINALIZED).isEnabled(Feature.SAFE_DEFAULTS)) {
            return;
        }
        entries.update(
                USED_NAMES,
                users.stream()
                        .filter(administrators::isSuperUser)
                        .collect(Collectors.toMap(user -> List.of(user), user -> List.of())),
                Set.of());
        OrphanedRights.add(entries, acls(entries.get(AclSet.STORED), users), author);
        OrphanedRights.add(entries, quotas(entries.get(ClientQuotas.KIND), users), author);
    }

    /** A new user may inherit a DENY. The ACLs for all users are not those of a user who is named {@code *}. */
    private static Map<List<String>, String> acls(AclSet stored, Set<String> users) {
        Map<String, String> names = users.stream()
                .filter(user -> !user.equals(Acl.WILDCARD))
                .collect(Collectors.toMap(user -> Principal.user(user).toString(), Function.identity()));
        Map<List<String>, String> left = new HashMap<>();
        for (Acl acl : stored.all()) {
            String user = names.get(acl.principal());
            if (user != null && acl.permission() == Permission.ALLOW) {
                left.put(acl.key(), user);
            }
        }
        return left;
    }

    private static Map<List<String>, String> quotas(ClientQuotas stored, Set<String> users) {
        Map<String, String> names = users.stream().collect(Collectors.toMap(QuotaEntity::part, Function.identity()));
        Map<List<String>, String> left = new HashMap<>();
        stored.byEntity().forEach((entity, limits) -> {
            String user = names.get(entity.user());
            if (user != null) {
                limits.keySet().forEach(key -> left.put(ClientQuotas.rowKey(entity, key), user));
            }
        });
        return left;
    }
}
