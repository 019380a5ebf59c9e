package io.rowlock.broker.security.declaration;

import static io.rowlock.protocol.declaration.ChangeAction.ADOPT;
import static io.rowlock.protocol.declaration.ChangeAction.CREATE;
import static io.rowlock.protocol.declaration.ChangeAction.DELETE;
import static io.rowlock.protocol.declaration.ChangeAction.RELEASE;
import static io.rowlock.protocol.declaration.ChangeAction.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.access.acl.TeamRights;
import io.rowlock.broker.access.acl.Teams;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The difference between an owner's declarations and the stored entries. Every check runs before the first write, so a transaction
 * makes all changes or none.
 */
public final class DeclarationPlan {

    /** Accepts any changes in {@link #apply}. */
    public static final long ANY_CHECKSUM = -1;

    /** The reason for which nothing is changed. */
    public record Rejection(ErrorCode error, String message) {}

    private final StoredEntries stored;
    private final Declared declared;
    private final Administrators administrators;

    /** The users that have a password after the changes. */
    private final Set<String> users = new HashSet<>();

    /** The keys of the ACLs and quotas that the plan grants or deletes. */
    private final Set<List<String>> resolved = new HashSet<>();

    private final List<Change> changes = new ArrayList<>();
    private final List<Consumer<EntryEditor>> writes = new ArrayList<>();
    private List<Acl> missingAcls = List.of();
    private boolean changesRevision;
    private @Nullable Rejection rejection;

    /** A new user that has no credentials. It can be planned, so that a check needs no passwords. */
    private @Nullable String withoutPassword;

    private DeclarationPlan(StoredEntries stored, Declared declared, Administrators administrators) {
        this.administrators = administrators;
        this.stored = stored;
        this.declared = declared;
    }

    public static DeclarationPlan of(StoredEntries stored, Declared declared, Administrators administrators) {
        DeclarationPlan plan = new DeclarationPlan(stored, declared, administrators);
        Set<Acl> acls = plan.authorize();
        if (plan.rejection != null) {
            return plan;
        }
        plan.planRevision();
        plan.planUsers();
        plan.planAcls(acls);
        plan.planQuotas();
        plan.planPasswords();
        plan.planTombstones(plan.planNames(ObjectKind.TOPIC, declared.topics()));
        plan.planNames(ObjectKind.SUBJECT, declared.subjects());
        plan.changes.sort(Change.ORDER);
        return plan;
    }

    /**
     * Plans and writes the changes. A rule for {@code MetadataStore.updateEntries}.
     *
     * @param confirmed the {@link #checksum} of the changes that the user has seen
     */
    public static DeclarationPlan apply(
            EntryEditor entries, Declared declared, Administrators administrators, long confirmed) {
        DeclarationPlan plan = of(entries::get, declared, administrators);
        if (plan.withoutPassword != null) {
            plan.reject(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "The user " + plan.withoutPassword
                            + " does not exist, and has no password. Pass it with --secrets-dir.");
        }
        // A retry after a lost response finds nothing left to do.
        if (confirmed != ANY_CHECKSUM && !plan.changes.isEmpty() && plan.checksum() != confirmed) {
            plan.reject(
                    ErrorCode.POLICY_VIOLATION,
                    "The users, ACLs, quotas or owners have changed since the plan was made. Run the command again.");
        }
        if (plan.rejection == null) {
            plan.writes.forEach(write -> write.accept(entries));
        }
        return plan;
    }

    public @Nullable Rejection rejection() {
        return rejection;
    }

    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** The needed ACLs that another team has yet to grant. */
    public List<Acl> missingAcls() {
        return missingAcls;
    }

    public boolean changesRevision() {
        return changesRevision;
    }

    public long checksum() {
        CRC32 checksum = new CRC32();
        changes.forEach(change -> checksum.update((change + "\n").getBytes(UTF_8)));
        return checksum.getValue();
    }

    /** The first reason is reported. */
    private void reject(ErrorCode error, String message) {
        if (rejection == null) {
            rejection = new Rejection(error, message);
        }
    }

    /** Returns the ACLs that the owner is to have. A team's rights are checked here, so that a revocation cannot race with the writes. */
    private Set<Acl> authorize() {
        Principal member = declared.teamMember();
        TeamRights team = member == null
                ? null
                : TeamRights.of(stored.get(AclSet.STORED), member, administrators.address(), declared.owner());
        if (member != null && team == null) {
            reject(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    member + " is not a member of the team of the owner " + declared.owner() + ".");
            return Set.of();
        }
        NeededAcls needs =
                NeededAcls.of(stored, declared, team, administrators.settings().allowIfNoAcl());
        missingAcls = needs.missing();
        if (team != null) {
            new TeamCheck(stored, declared, team)
                    .problem(needs.owned())
                    .ifPresent(problem -> reject(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, problem));
        }
        if (needs.owned().stream().anyMatch(acl -> TeamRights.isMembership(acl, declared.owner()))) {
            reject(
                    ErrorCode.POLICY_VIOLATION,
                    "The owner " + declared.owner() + " is for the files of the team that this run declares."
                            + " Declare the team with another --owner.");
        }
        return needs.owned();
    }

    /** An equal revision is accepted, because a Job may be retried, and because Argo CD renders every release as revision 1. */
    private void planRevision() {
        Map<List<String>, List<String>> revisions = stored.get(Owners.REVISIONS);
        List<String> key = List.of(declared.owner());
        List<String> value = revisions.get(key);
        long current = value == null ? Owners.NO_REVISION : Owners.REVISION_VALUE.decode(value);
        long next = declared.revision();
        if (next == current || (next == Owners.NO_REVISION && !declared.resetsRevision())) {
            return;
        }
        if (next < current && !declared.resetsRevision()) {
            reject(
                    ErrorCode.POLICY_VIOLATION,
                    "Revision " + next + " of the owner " + declared.owner() + " is lower than the applied revision "
                            + current + ". For a rollback or a reinstallation, pass --reset-revision.");
        }
        if (value == null) {
            checkLimit(revisions.size() + 1, Owners.MAX_REVISIONS, "owners with a revision");
        }
        changesRevision = true;
        Map<List<String>, List<String>> put =
                next == Owners.NO_REVISION ? Map.of() : Map.of(key, Owners.REVISION_VALUE.encode(next));
        writes.add(entries -> entries.update(Owners.REVISIONS, put, Set.of(key)));
    }

    private void planUsers() {
        ScramUsers before = stored.get(ScramUsers.KIND);
        OwnershipChange ownership = claim(ObjectKind.USER, declared.users(), List::of);
        users.addAll(before.names());
        for (String user : declared.users()) {
            boolean exists = !users.add(user);
            boolean differs = declared.passwords().setsOtherCredentials(user, before);
            if (!exists && !differs) {
                withoutPassword = user;
            }
            ChangeAction action = action(exists, differs);
            add(
                    ownership,
                    List.of(user),
                    new Change(action, ObjectKind.USER, user, action == UPDATE ? "password" : ""));
        }
        ScramChanges deletions = new ScramChanges();
        for (List<String> key : ownership.lost()) {
            String user = Owners.NAME_KEY.decode(key);
            // An administrator who adopted an export, and then removed its own user from it, must still be able to log
            // in.
            boolean deletes = before.names().contains(user) && !user.equals(declared.caller());
            if (deletes) {
                before.credentials(user).keySet().forEach(algorithm -> deletions.delete(user, algorithm.code()));
                users.remove(user);
            }
            changes.add(new Change(deletes ? DELETE : RELEASE, ObjectKind.USER, user, ""));
        }
        checkLimit(users.size(), ScramChanges.MAX_USERS, "users");
        writes.add(entries -> deletions.applyTo(entries, administrators));
    }

    /** Follows the ACLs and quotas, because a new user may have those of a deleted one only if they are declared. */
    private void planPasswords() {
        OrphanedRights orphans = stored.get(OrphanedRights.KIND);
        for (String user : declared.users()) {
            String problem = orphans.problem(user, stored.get(AclSet.STORED), resolved);
            if (problem != null) {
                reject(ErrorCode.POLICY_VIOLATION, problem);
            }
        }
        // A file may still declare the rights of a user that was deleted. Only declaring the user too grants them
        // again.
        writes.add(entries -> OrphanedRights.handOver(entries, declared.users()));
        writes.add(declared.passwords()::applyTo);
    }

    private void planAcls(Set<Acl> owned) {
        Set<Acl> acls = new HashSet<>(stored.get(AclSet.STORED).all());
        OwnershipChange ownership = claim(ObjectKind.ACL, owned, Acl::key);
        Map<List<String>, List<String>> put = new HashMap<>();
        for (Acl acl : owned) {
            add(ownership, acl.key(), Change.of(action(!acls.add(acl), false), acl));
            // The empty value also takes the ACL from a link, which would otherwise remove it with its source's.
            put.put(acl.key(), List.of());
        }
        for (List<String> key : ownership.lost()) {
            Acl acl = Acl.fromKey(key);
            changes.add(Change.of(acls.remove(acl) ? DELETE : RELEASE, acl));
        }
        if (declared.teamMember() == null && !ownership.lost().isEmpty()) {
            planTeamGrants(owned, ownership.lost(), acls);
        }
        checkLimit(acls.size(), AclRules.MAX_ACLS, "ACLs");
        if (!administrators.remain(users, acls) && hasAdministrator()) {
            reject(ErrorCode.POLICY_VIOLATION, Administrators.LOCKOUT);
        }
        resolved.addAll(put.keySet());
        resolve(ownership.lost());
        writes.add(entries -> entries.update(AclSet.STORED, put, ownership.lost()));
    }

    /**
     * Deletes what teams have granted on the resources that they lose. Rejecting the run instead would let a team block its own
     * revocation.
     *
     * @param lost the keys of the ACLs that the owner no longer declares
     * @param acls all ACLs after the run, from which this removes the grants
     */
    private void planTeamGrants(Set<Acl> owned, Set<List<String>> lost, Set<Acl> acls) {
        List<Acl> existing = stored.get(AclSet.STORED).all();
        // A member's ACLs may have been deleted by hand before they were removed from the files.
        Teams before = new Teams(Stream.concat(existing.stream(), lost.stream().map(Acl::fromKey))
                .toList());
        Teams after = new Teams(acls);
        var owners = stored.get(Owners.of(ObjectKind.ACL));
        Set<List<String>> ended = new HashSet<>();
        for (Acl acl : existing) {
            String owner = Owners.OWNER_VALUE.find(owners, acl.key()).orElse(null);
            if (owner == null
                    || owner.equals(declared.owner())
                    || owned.contains(acl)
                    || !before.endsWith(after, owner, acl)) {
                continue;
            }
            Change change = Change.of(DELETE, acl);
            if (declared.neededAcls().contains(acl)) {
                reject(
                        ErrorCode.POLICY_VIOLATION,
                        "A service needs the " + change.object() + ", which the owner " + owner
                                + " loses with this change of its team. Pass --take-over to keep it, or remove it from the files.");
            }
            changes.add(new Change(DELETE, ObjectKind.ACL, change.name(), change.detail() + ", granted by " + owner));
            acls.remove(acl);
            ended.add(acl.key());
        }
        resolve(ended);
        writes.add(entries -> entries.update(AclSet.STORED, Map.of(), ended));
        writes.add(entries -> entries.update(Owners.of(ObjectKind.ACL), Map.of(), ended));
    }

    private void resolve(Set<List<String>> deleted) {
        resolved.addAll(deleted);
        writes.add(entries -> OrphanedRights.resolve(entries, deleted));
    }

    /** A user who may only describe the cluster can make a plan, even if no administrator has a password. */
    private boolean hasAdministrator() {
        return administrators.remain(
                stored.get(ScramUsers.KIND).names(), stored.get(AclSet.STORED).all());
    }

    private void planQuotas() {
        Map<Declared.Quota, Double> quotas = new HashMap<>();
        stored.get(ClientQuotas.KIND)
                .byEntity()
                .forEach((entity, limits) ->
                        limits.forEach((key, value) -> quotas.put(new Declared.Quota(entity, key), value)));
        OwnershipChange ownership = claim(ObjectKind.QUOTA, declared.quotas().keySet(), Declared.Quota::storedKey);
        List<ClientQuotas.Alteration> alterations = new ArrayList<>();
        declared.quotas().forEach((quota, value) -> {
            Double before = quotas.put(quota, value);
            resolved.add(quota.storedKey());
            add(ownership, quota.storedKey(), Change.of(action(before != null, !value.equals(before)), quota, value));
            alterations.add(new ClientQuotas.Alteration(quota.entity(), Map.of(quota.key(), value), Set.of()));
        });
        for (List<String> key : ownership.lost()) {
            Declared.Quota quota = Declared.Quota.fromKey(key);
            Double before = quotas.remove(quota);
            changes.add(Change.of(before == null ? RELEASE : DELETE, quota, before));
            alterations.add(new ClientQuotas.Alteration(quota.entity(), Map.of(), Set.of(quota.key())));
        }
        resolve(ownership.lost());
        checkLimit(quotas.size(), ClientQuotas.MAX_QUOTAS, "quotas");
        writes.add(entries -> ClientQuotas.write(entries, alterations));
    }

    /** The client changes topics and subjects itself. One that is no longer declared only loses its owner. */
    private OwnershipChange planNames(ObjectKind kind, Set<String> names) {
        OwnershipChange ownership = claim(kind, names, List::of);
        names.forEach(name -> add(ownership, List.of(name), new Change(ADOPT, kind, name, "")));
        ownership.lost().forEach(key -> changes.add(new Change(RELEASE, kind, Owners.NAME_KEY.decode(key), "")));
        return ownership;
    }

    private void planTombstones(OwnershipChange topics) {
        for (String topic : declared.deletedTopics()) {
            if (topics.otherOwnerOf(List.of(topic)) != null) {
                checkOwner(topics, List.of(topic), new Change(DELETE, ObjectKind.TOPIC, topic, ""));
                changes.add(new Change(RELEASE, ObjectKind.TOPIC, topic, ""));
                writes.add(entries -> entries.update(Owners.of(ObjectKind.TOPIC), Map.of(), Set.of(List.of(topic))));
            }
        }
    }

    private <T> OwnershipChange claim(ObjectKind kind, Set<T> objects, Function<T, List<String>> key) {
        OwnershipChange ownership = new OwnershipChange(
                stored, kind, declared.owner(), objects.stream().map(key).collect(Collectors.toSet()));
        if (declared.keepsOmitted() && kind != ObjectKind.TOPIC && kind != ObjectKind.SUBJECT) {
            ownership.keepLost();
        }
        if (!ownership.fits()) {
            rejectAsTooMany(Owners.MAX_OBJECTS, "owned objects of the kind " + kind.label());
        }
        writes.add(ownership::applyTo);
        return ownership;
    }

    private static ChangeAction action(boolean exists, boolean differs) {
        if (!exists) {
            return CREATE;
        }
        return differs ? UPDATE : ADOPT;
    }

    /** Adds the change of a declared object. The adoption of an object that the owner already has is no change. */
    private void add(OwnershipChange ownership, List<String> key, Change change) {
        checkOwner(ownership, key, change);
        if (change.action() != ADOPT || ownership.gains(key)) {
            changes.add(change);
        }
    }

    private void checkOwner(OwnershipChange ownership, List<String> key, Change change) {
        String other = ownership.otherOwnerOf(key);
        if (other != null && !declared.takesOver()) {
            reject(
                    ErrorCode.POLICY_VIOLATION,
                    "The " + change.object() + " belongs to the owner " + other + ", not to " + declared.owner()
                            + ". Correct --owner, or pass --take-over to move it.");
        }
    }

    private void checkLimit(int count, int limit, String objects) {
        if (count > limit) {
            rejectAsTooMany(limit, objects);
        }
    }

    private void rejectAsTooMany(int limit, String objects) {
        reject(ErrorCode.POLICY_VIOLATION, "A cluster can have at most " + limit + " " + objects + ". Declare fewer.");
    }
}
