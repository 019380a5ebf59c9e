package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects, validates and applies changes to SCRAM credentials. Each user's changes apply together or not at all. */
public final class ScramChanges {

    public static final int MAX_USERS = 10_000;
    static final int MAX_NAME_BYTES = 1_000;
    private static final int MAX_SALT_BYTES = 256;

    /** The outcome for one user. */
    public record Result(ErrorCode error, @Nullable String message) {
        static final Result APPLIED = new Result(ErrorCode.NONE, null);
    }

    private static final Result DUPLICATE =
            new Result(ErrorCode.DUPLICATE_RESOURCE, "The request changes this user's credential more than once.");
    private static final Result UNKNOWN_MECHANISM =
            new Result(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "The mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512.");
    private static final Result NOT_FOUND =
            new Result(ErrorCode.RESOURCE_NOT_FOUND, "The user has no credential for this mechanism.");
    private static final Result TOO_MANY =
            new Result(ErrorCode.POLICY_VIOLATION, "A cluster can have at most " + MAX_USERS + " users.");

    private static final class Change {
        final Set<ScramAlgorithm> deleted = EnumSet.noneOf(ScramAlgorithm.class);
        final Map<ScramAlgorithm, ScramCredential> upserted = new EnumMap<>(ScramAlgorithm.class);

        @Nullable
        Result rejection;
    }

    private final Map<String, Change> byUser = new LinkedHashMap<>();
    private final OrphanedRights.Author author;

    public ScramChanges() {
        this(OrphanedRights.Author.NONE);
    }

    /** For Kafka's API, in which an author can replace a credential by deleting it and creating it again. */
    public ScramChanges(OrphanedRights.Author author) {
        this.author = author;
    }

    public void delete(String user, byte mechanism) {
        Change change = byUser.computeIfAbsent(user, any -> new Change());
        ScramAlgorithm algorithm = check(user, mechanism, change);
        if (algorithm != null && (!change.deleted.add(algorithm) || !change.upserted.isEmpty())) {
            change.rejection = DUPLICATE;
        }
    }

    public void upsert(String user, byte mechanism, int iterations, byte[] salt, byte[] saltedPassword) {
        Change change = byUser.computeIfAbsent(user, any -> new Change());
        ScramAlgorithm algorithm = check(user, mechanism, change);
        if (algorithm == null) {
            return;
        }
        if (change.upserted.containsKey(algorithm) || !change.deleted.isEmpty()) {
            change.rejection = DUPLICATE;
        } else if (iterations < ScramCredential.MIN_ITERATIONS || iterations > ScramCredential.MAX_ITERATIONS) {
            change.rejection = unacceptable("The iteration count must be from " + ScramCredential.MIN_ITERATIONS
                    + " to " + ScramCredential.MAX_ITERATIONS + ", but is " + iterations + ".");
        } else if (salt.length == 0 || salt.length > MAX_SALT_BYTES) {
            change.rejection = unacceptable("The salt must have 1 to " + MAX_SALT_BYTES + " bytes.");
        } else if (saltedPassword.length != algorithm.hashBytes()) {
            change.rejection = unacceptable("The salted password must have " + algorithm.hashBytes() + " bytes.");
        } else {
            change.upserted.put(
                    algorithm, ScramCredential.ofSaltedPassword(algorithm, iterations, salt, saltedPassword));
        }
    }

    /** Returns the algorithm, or null if the user's changes are rejected. */
    private static @Nullable ScramAlgorithm check(String user, byte mechanism, Change change) {
        Optional<ScramAlgorithm> algorithm = ScramAlgorithm.ofCode(mechanism);
        if (!isValidName(user)) {
            change.rejection = unacceptable("A username must have 1 to " + MAX_NAME_BYTES + " bytes and no NUL.");
        } else if (algorithm.isEmpty()) {
            change.rejection = UNKNOWN_MECHANISM;
        }
        return change.rejection == null ? algorithm.orElseThrow() : null;
    }

    public static boolean isValidName(String user) {
        return !user.isEmpty() && user.indexOf(0) < 0 && user.getBytes(UTF_8).length <= MAX_NAME_BYTES;
    }

    private static Result unacceptable(String message) {
        return new Result(ErrorCode.UNACCEPTABLE_CREDENTIAL, message);
    }

    /** Returns why a user's changes are invalid, or null. */
    public @Nullable String problem(String user) {
        Result rejection = byUser.getOrDefault(user, new Change()).rejection;
        return rejection == null ? null : rejection.message();
    }

    /** Whether a credential that is set for the user differs from the stored one, in its password, salt or iterations. */
    public boolean setsOtherCredentials(String user, ScramUsers stored) {
        return byUser.getOrDefault(user, new Change()).upserted.entrySet().stream()
                .anyMatch(next ->
                        !next.getValue().isSameAs(stored.credentials(user).get(next.getKey())));
    }

    /** Describes a user's changes for the audit log, without secrets. */
    public String describe(String user) {
        Change change = byUser.getOrDefault(user, new Change());
        boolean deletes = !change.deleted.isEmpty();
        Set<ScramAlgorithm> algorithms = deletes ? change.deleted : change.upserted.keySet();
        return (deletes ? "deleted credentials " : "set credentials ")
                + algorithms.stream().map(ScramAlgorithm::mechanismName).toList() + " of user " + user;
    }

    /** For changes that delete no user. */
    public Map<String, Result> applyTo(EntryEditor entries) {
        return applyTo(entries, Administrators.UNCHECKED);
    }

    /** Whether the changes would delete every administrator. */
    public boolean lockOut(EntryEditor entries, Administrators administrators) {
        ScramUsers users = entries.get(ScramUsers.KIND);
        Set<String> remaining = new HashSet<>(users.names());
        byUser.forEach((user, change) -> {
            if (change.deleted.equals(users.credentials(user).keySet())) {
                remaining.remove(user);
            }
        });
        return remaining.size() < users.names().size()
                && !administrators.remain(remaining, entries.get(AclSet.STORED).all());
    }

    /** Returns the same error for each user. */
    public Map<String, Result> rejectAll(ErrorCode error, String message) {
        Map<String, Result> results = new LinkedHashMap<>();
        byUser.keySet().forEach(user -> results.put(user, new Result(error, message)));
        return results;
    }

    /** Applies the valid changes, and returns each user's result. A rule for {@code MetadataStore.updateEntries}. */
    public Map<String, Result> applyTo(EntryEditor entries, Administrators administrators) {
        ScramUsers users = entries.get(ScramUsers.KIND);
        OrphanedRights orphans = entries.get(OrphanedRights.KIND);
        int count = users.names().size();
        Map<List<String>, List<String>> put = new HashMap<>();
        Set<List<String>> removed = new HashSet<>();
        Set<String> createdUsers = new HashSet<>();
        Set<String> deletedUsers = new HashSet<>();
        Map<String, Result> results = new LinkedHashMap<>();
        for (Map.Entry<String, Change> entry : byUser.entrySet()) {
            String user = entry.getKey();
            Change change = entry.getValue();
            Set<ScramAlgorithm> existing = users.credentials(user).keySet();
            String inheritance = orphans.isReplacedBy(user, author)
                    ? null
                    : orphans.problem(user, entries.get(AclSet.STORED), Set.of());
            Result result = decide(change, existing, count, inheritance);
            results.put(user, result);
            if (result.error() == ErrorCode.NONE) {
                count += existing.isEmpty() ? 1 : change.deleted.equals(existing) ? -1 : 0;
                if (existing.isEmpty()) {
                    createdUsers.add(user);
                } else if (change.deleted.equals(existing)) {
                    deletedUsers.add(user);
                }
                change.deleted.forEach(algorithm -> removed.add(ScramUsers.key(user, algorithm)));
                change.upserted.forEach((algorithm, next) -> put.put(ScramUsers.key(user, algorithm), next.encode()));
            }
        }
        if (!put.isEmpty()) {
            Decoys.createKeyIfMissing(entries);
        }
        entries.update(ScramUsers.KIND, put, removed);
        OrphanedRights.handOver(entries, createdUsers);
        DeletedUsers.record(entries, deletedUsers, administrators, author);
        return results;
    }

    private static Result decide(
            Change change, Set<ScramAlgorithm> existing, int userCount, @Nullable String inheritance) {
        if (change.rejection != null) {
            return change.rejection;
        }
        if (!existing.containsAll(change.deleted)) {
            return NOT_FOUND;
        }
        if (existing.isEmpty() && inheritance != null) {
            return new Result(ErrorCode.POLICY_VIOLATION, inheritance);
        }
        return existing.isEmpty() && userCount >= MAX_USERS ? TOO_MANY : Result.APPLIED;
    }
}
