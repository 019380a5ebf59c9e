package io.rowlock.broker.security.declaration;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.broker.security.sasl.ScramChanges;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one owner declares. All parts are valid.
 *
 * @param caller the name of the user who sent the request
 * @param revision or {@link Owners#NO_REVISION}
 * @param resetsRevision whether the revision may be lower than the stored one
 * @param takesOver whether objects may be taken from other owners
 * @param keepsOmitted whether the owner keeps its users, ACLs and quotas that are not declared here
 * @param passwords the credentials of some of the users; the others keep theirs
 * @param neededAcls those of the ACLs that another owner may grant instead
 * @param teamMember the caller, if it has only the rights of a team
 */
public record Declared(
        String owner,
        String caller,
        long revision,
        boolean resetsRevision,
        boolean takesOver,
        boolean keepsOmitted,
        Set<String> topics,
        Set<String> deletedTopics,
        Set<String> subjects,
        Set<String> users,
        ScramChanges passwords,
        Set<Acl> acls,
        Map<Quota, Double> quotas,
        Set<Acl> neededAcls,
        @Nullable Principal teamMember) {

    /** One limit of one entity. */
    public record Quota(QuotaEntity entity, QuotaKey key) {

        static Quota fromKey(List<String> stored) {
            Map.Entry<QuotaEntity, String> key = ClientQuotas.KEY.decode(stored);
            return new Quota(key.getKey(), QuotaKey.named(key.getValue()).orElseThrow());
        }

        List<String> storedKey() {
            return ClientQuotas.rowKey(entity, key);
        }
    }
}
