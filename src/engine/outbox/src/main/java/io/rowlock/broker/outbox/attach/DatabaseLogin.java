package io.rowlock.broker.outbox.attach;

import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.ports.async.OutageLogger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the nodes need to serve an application's database. A text that is not set is empty. */
public record DatabaseLogin(
        String name,
        String url,
        String username,
        String password,
        String principal,
        String tableOwner,
        String tableOwnerPassword) {

    /** No password has this character. */
    private static final String SEPARATOR = "\0";

    /** Empty if this node cannot decrypt the passwords. */
    static Optional<DatabaseLogin> decrypt(DatabaseDefinition stored, CredentialCipher cipher) {
        return cipher.decrypt(contextOf(stored), stored.credentials())
                .map(passwords -> passwords.split(SEPARATOR, 2))
                .map(passwords -> of(stored, passwords[0], passwords[1]));
    }

    static DatabaseLogin of(DatabaseDefinition database, String password, String tableOwnerPassword) {
        return new DatabaseLogin(
                database.name(),
                database.url(),
                database.username(),
                password,
                database.principal(),
                database.tableOwner(),
                tableOwnerPassword);
    }

    /** Returns the definition with these passwords. */
    CompletionStage<DatabaseDefinition> encryptInto(DatabaseDefinition database, CredentialCipher cipher) {
        return cipher.encrypt(contextOf(database), password + SEPARATOR + tableOwnerPassword)
                .thenApply(database::withCredentials)
                .exceptionally(failure -> {
                    throw DatabaseException.retriable("cannot encrypt the password: " + OutageLogger.reason(failure));
                });
    }

    /** It begins with an empty text, unlike that of a link. */
    private static List<String> contextOf(DatabaseDefinition database) {
        return List.of(
                "", database.name(), database.url(), database.username(), database.principal(), database.tableOwner());
    }

    /** Shows no password. */
    @Override
    public String toString() {
        return "database " + name;
    }
}
