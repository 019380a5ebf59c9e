package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A user that a broker creates at its start, with both SCRAM mechanisms. */
public record InitialUser(String name, String password) {

    private static final System.Logger LOG = System.getLogger(InitialUser.class.getName());
    private static final int SALT_SEED_BYTES = 32;

    public InitialUser {
        if (!ScramChanges.isValidName(name)) {
            throw new IllegalArgumentException(
                    "A username must have 1 to " + ScramChanges.MAX_NAME_BYTES + " bytes and no NUL character");
        }
        if (password.isEmpty() || password.indexOf(0) >= 0) {
            throw new IllegalArgumentException("The password of " + name + " is empty or has a NUL character");
        }
    }

    /** Leaves an existing user unchanged, and does not bring back a deleted super user. Derives the keys on the calling thread. Completes with the metadata version that has the outcome. */
    public CompletionStage<Long> createIfMissing(MetadataStore store) {
        return create(store, false);
    }

    /** Like {@link #createIfMissing}, but also replaces the credentials of an existing user. */
    public CompletionStage<Long> createOrReplace(MetadataStore store) {
        return create(store, true);
    }

    private CompletionStage<Long> create(MetadataStore store, boolean replaces) {
        ScramChanges changes = new ScramChanges();
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            int iterations = ScramCredential.MIN_ITERATIONS;
            byte[] salt = ScramCredential.textSalt(SecureBytes.next(SALT_SEED_BYTES));
            byte[] salted = algorithm.saltedPassword(password.getBytes(UTF_8), salt, iterations);
            changes.upsert(name, algorithm.code(), iterations, salt, salted);
        }
        return store.updateEntries(entries -> store(entries, changes, replaces)).thenApply(this::report);
    }

    private Map<String, ScramChanges.Result> store(EntryEditor entries, ScramChanges changes, boolean replaces) {
        if (!replaces && entries.get(ScramUsers.KIND).names().contains(name)) {
            return Map.of();
        }
        if (!replaces && DeletedUsers.isUsedName(entries, name)) {
            return changes.rejectAll(
                    ErrorCode.POLICY_VIOLATION,
                    "An administrator has deleted it. To bring it back, run rowlock user create. If no administrator can"
                            + " log in, set rowlock.security.admin.username to a new name.");
        }
        OrphanedRights.handOver(entries, Set.of(name));
        Map<String, ScramChanges.Result> results = changes.applyTo(entries);
        if (!replaces && entries.get(ScramUsers.KIND).names().contains(name)) {
            DeletedUsers.rememberUsedName(entries, name);
        }
        return results;
    }

    private long report(Committed<Map<String, ScramChanges.Result>> done) {
        ScramChanges.Result result = done.result().get(name);
        if (result != null && result.error() == ErrorCode.NONE) {
            LOG.log(System.Logger.Level.INFO, () -> "Created the user " + name);
        } else if (result != null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    () -> "The user " + name + " was not created. " + result.message()
                            + (result.error() == ErrorCode.UNSUPPORTED_VERSION ? " The next start tries again." : ""));
        }
        return done.version();
    }

    @Override
    public String toString() {
        return "InitialUser[" + name + "]";
    }
}
