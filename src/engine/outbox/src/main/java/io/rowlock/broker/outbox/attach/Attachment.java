package io.rowlock.broker.outbox.attach;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that a request wants for one database.
 *
 * @param definition its credentials are the stored ones, if there are any
 * @param changes what differs from the stored state, without values
 */
record Attachment(DatabaseDefinition definition, DatabaseLogin login, List<String> changes) {

    private static final int TEXT_CHARS_MAX = 2_000;
    private static final int PASSWORD_BYTES_MAX = 4_096;

    /** PostgreSQL would truncate a longer name. */
    private static final int ROLE_BYTES_MAX = 63;

    private static final int ROLES_MAX = 100;

    /**
     * Applies a request to attach. A null field keeps the stored value, so that a new password changes nothing else.
     *
     * @param storedLogin null if nothing is stored, or if this node cannot decrypt it
     * @throws DatabaseException if the request is invalid
     */
    static Attachment of(
            AlterDatabaseRequest request, @Nullable DatabaseDefinition stored, @Nullable DatabaseLogin storedLogin) {
        DatabaseDefinition before = stored != null
                ? stored
                : new DatabaseDefinition(request.name(), "", "", "", "", List.of(), "", false, "");
        // A pipeline also applies its files to a cluster that was restored for a test, so only an operator ends that
        // pause.
        boolean endsRestore = before.credentials().isEmpty() && request.owner() == null;
        DatabaseDefinition wanted = new DatabaseDefinition(
                request.name(),
                text("URL", request.url()),
                role("username", request.username()),
                text("principal", Objects.requireNonNullElse(request.principal(), before.principal())),
                Objects.requireNonNullElse(request.tableOwner(), before.tableOwner()),
                roles(Objects.requireNonNullElse(request.grantedRoles(), before.grantedRoles())),
                text("owner", Objects.requireNonNullElse(request.owner(), before.owner())),
                before.paused() && !endsRestore,
                before.credentials());
        DatabaseLogin login = DatabaseLogin.of(
                wanted, password(request.password()), tableOwnerPassword(request, wanted, storedLogin));
        return new Attachment(wanted, login, stored == null ? List.of() : changes(stored, storedLogin, wanted, login));
    }

    /** A stored password goes to no other URL, or a user could read it with a server of their own. */
    private static String tableOwnerPassword(
            AlterDatabaseRequest request, DatabaseDefinition wanted, @Nullable DatabaseLogin storedLogin) {
        boolean namesRole = request.tableOwner() != null && !wanted.tableOwner().isEmpty();
        if (!namesRole && !request.tableOwnerPassword().isEmpty()) {
            throw DatabaseException.invalid("the request has a table owner's password, but names no table owner");
        }
        if (wanted.tableOwner().isEmpty()) {
            return "";
        }
        role("table owner", wanted.tableOwner());
        if (namesRole) {
            return password(request.tableOwnerPassword());
        }
        if (storedLogin == null || !storedLogin.url().equals(wanted.url())) {
            throw DatabaseException.invalid("give the table owner " + wanted.tableOwner()
                    + " and its password again, or an empty one to remove it");
        }
        return storedLogin.tableOwnerPassword();
    }

    private static List<String> changes(
            DatabaseDefinition stored,
            @Nullable DatabaseLogin storedLogin,
            DatabaseDefinition wanted,
            DatabaseLogin login) {
        Map<String, Boolean> isSame = new LinkedHashMap<>();
        isSame.put("url", stored.url().equals(wanted.url()));
        isSame.put("username", stored.username().equals(wanted.username()));
        isSame.put("password", storedLogin != null && storedLogin.password().equals(login.password()));
        isSame.put("principal", stored.principal().equals(wanted.principal()));
        isSame.put(
                "table owner",
                stored.tableOwner().equals(wanted.tableOwner())
                        && (storedLogin == null
                                || storedLogin.tableOwnerPassword().equals(login.tableOwnerPassword())));
        isSame.put("granted roles", stored.grantedRoles().equals(wanted.grantedRoles()));
        isSame.put("owner", stored.owner().equals(wanted.owner()));
        isSame.put("state", stored.paused() == wanted.paused());
        isSame.values().removeIf(same -> same);
        return List.copyOf(isSame.keySet());
    }

    private static List<String> roles(List<String> names) {
        if (names.size() > ROLES_MAX) {
            throw DatabaseException.invalid("the request grants access to more than " + ROLES_MAX + " roles");
        }
        return names.stream()
                .map(name -> role("granted role", name))
                .distinct()
                .sorted()
                .toList();
    }

    private static String role(String subject, String name) {
        if (text(subject, name).isEmpty() || name.getBytes(UTF_8).length > ROLE_BYTES_MAX) {
            throw DatabaseException.invalid("the " + subject + " must have 1 to " + ROLE_BYTES_MAX + " bytes");
        }
        return name;
    }

    private static String text(String subject, String value) {
        if (value.length() > TEXT_CHARS_MAX || value.chars().anyMatch(Character::isISOControl)) {
            throw DatabaseException.invalid("the " + subject + " must have at most " + TEXT_CHARS_MAX
                    + " characters, and no control character");
        }
        return value;
    }

    private static String password(String value) {
        if (value.getBytes(UTF_8).length > PASSWORD_BYTES_MAX || value.indexOf('\0') >= 0) {
            throw DatabaseException.invalid(
                    "a password must have at most " + PASSWORD_BYTES_MAX + " bytes, and no NUL character");
        }
        return value;
    }
}
