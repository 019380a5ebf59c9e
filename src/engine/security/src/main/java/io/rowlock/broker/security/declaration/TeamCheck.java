package io.rowlock.broker.security.declaration;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.TeamRights;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the declarations of a team's member change nothing outside the team.
 *
 * <p>A member adopts no ACL and declares no DENY, or it could remove or override another owner's grant.
 */
record TeamCheck(StoredEntries stored, Declared declared, TeamRights rights) {

    /** The most ACLs, topics and subjects of a team, each. Otherwise one team could use up the cluster's limits. */
    static final int MAX_OBJECTS = 2_000;

    /** The most owners of a team that have a revision. */
    static final int MAX_REVISIONS = 200;

    /**
     * Returns the first reason to reject the declarations.
     *
     * @param acls those that the owner is to have
     */
    Optional<String> problem(Set<Acl> acls) {
        if (declared.keepsOmitted()) {
            return Optional.of("A team cannot keep the objects that its files omit. Pass --owner.");
        }
        return usersAndQuotas()
                .or(() -> acls(acls))
                .or(() -> names(ObjectKind.TOPIC, declared.topics(), name -> name))
                .or(() -> names(ObjectKind.TOPIC, declared.deletedTopics(), name -> name))
                .or(() -> names(ObjectKind.SUBJECT, declared.subjects(), AclNames::topicOfSubject))
                .or(this::revisions);
    }

    private Optional<String> usersAndQuotas() {
        if (!declared.users().isEmpty() || !declared.quotas().isEmpty()) {
            return Optional.of("Only an administrator may declare passwords and quotas. Remove them from the files."
                    + " A service account needs no password.");
        }
        return Stream.of(ObjectKind.USER, ObjectKind.QUOTA)
                .filter(kind -> !ownership(kind, Set.of()).lost().isEmpty())
                .map(kind -> onlyAdministratorsDelete("a " + kind.label()))
                .findFirst();
    }

    private String onlyAdministratorsDelete(String object) {
        return "The owner " + declared.owner() + " has " + object + " that only an administrator may delete."
                + " An administrator must apply these files once, or move it to another owner with --take-over.";
    }

    private Optional<String> acls(Set<Acl> acls) {
        Set<Acl> existing = new HashSet<>(stored.get(AclSet.STORED).all());
        OwnershipChange ownership =
                ownership(ObjectKind.ACL, acls.stream().map(Acl::key).collect(Collectors.toSet()));
        if (!fits(ObjectKind.ACL, acls.size())) {
            return Optional.of(tooMany(MAX_OBJECTS, "ACLs"));
        }
        for (Acl acl : acls) {
            if (existing.contains(acl) && !ownership.gains(acl.key())) {
                continue;
            }
            String problem = rights.whyNotGrantable(acl);
            String other = ownership.otherOwnerOf(acl.key());
            // The team's next run could delete what it adopts.
            if (problem == null && (other == null ? existing.contains(acl) : !rights.hasOwner(other))) {
                problem = "It already exists, and does not belong to the team. Remove it from the files.";
            }
            if (problem != null) {
                return Optional.of("You may not declare the ACL " + acl + ". " + problem);
            }
        }
        return ownership.lost().stream()
                .map(Acl::fromKey)
                .filter(acl -> existing.contains(acl) && rights.whyNotRevocable(acl) != null)
                .map(acl -> onlyAdministratorsDelete("the ACL " + acl + ","))
                .findFirst();
    }

    private Optional<String> names(ObjectKind kind, Set<String> names, Function<String, String> topic) {
        if (!fits(kind, names.size())) {
            return Optional.of(tooMany(MAX_OBJECTS, kind.label() + "s"));
        }
        OwnershipChange ownership = ownership(kind, Set.of());
        for (String name : names) {
            String other = ownership.otherOwnerOf(List.of(name));
            if (!rights.hasTopic(topic.apply(name))) {
                return Optional.of("The " + kind.label() + " " + name + " does not belong to the team " + rights.team()
                        + ". Remove it from the files, or ask an administrator to add it to the team.");
            }
            if (other != null && !rights.hasOwner(other)) {
                return Optional.of("The " + kind.label() + " " + name + " belongs to the owner " + other
                        + ", which is outside the team " + rights.team()
                        + ". Remove it from that owner's files first.");
            }
        }
        return Optional.empty();
    }

    private Optional<String> revisions() {
        long others = stored.get(Owners.REVISIONS).keySet().stream()
                .map(Owners.NAME_KEY::decode)
                .filter(this::isOtherOwnerOfTheTeam)
                .count();
        return declared.revision() == Owners.NO_REVISION || others < MAX_REVISIONS
                ? Optional.empty()
                : Optional.of(tooMany(MAX_REVISIONS, "owners with a revision"));
    }

    private OwnershipChange ownership(ObjectKind kind, Set<List<String>> keys) {
        return new OwnershipChange(stored, kind, declared.owner(), keys);
    }

    /** An owner may always drop all its objects, even if an administrator has given the team more than the limit. */
    private boolean fits(ObjectKind kind, int count) {
        long others = stored.get(Owners.of(kind)).values().stream()
                .map(Owners.OWNER_VALUE::decode)
                .filter(this::isOtherOwnerOfTheTeam)
                .count();
        return count == 0 || others + count <= MAX_OBJECTS;
    }

    private boolean isOtherOwnerOfTheTeam(String owner) {
        return rights.hasOwner(owner) && !owner.equals(declared.owner());
    }

    private static String tooMany(int limit, String objects) {
        return "A team can have at most " + limit + " " + objects + ". Declare fewer.";
    }
}
