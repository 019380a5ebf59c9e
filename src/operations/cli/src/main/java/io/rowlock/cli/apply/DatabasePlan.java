package io.rowlock.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Databases;
import io.rowlock.cli.declaration.Declarations.Database;
import io.rowlock.cli.declaration.Declarations.User;
import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.protocol.declaration.ObjectKind;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The changes of applications' databases. The nodes validate each one, which includes their login. */
final class DatabasePlan {

    private final AdminSession session;
    private final ApplyDeclarationsRequest run;
    private final Consumer<String> notes;
    private final List<Step> steps = new ArrayList<>();
    private final List<AlterDatabaseRequest> requests = new ArrayList<>();
    private final Set<String> shownNotes = new HashSet<>();

    /**
     * @param run has the owner, and the options that concern it
     * @param passwords returns none if the command only checks, and has no directory of secrets
     */
    DatabasePlan(
            AdminSession session,
            ApplyDeclarationsRequest run,
            List<Database> declared,
            Function<User, Optional<byte[]>> passwords,
            boolean onlyChecks,
            Consumer<String> notes) {
        this.session = session;
        this.run = run;
        this.notes = notes;
        Map<String, DescribedDatabase> omitted = new TreeMap<>();
        attached(declared.isEmpty()).forEach(each -> omitted.put(each.name(), each));
        declared.forEach(database -> plan(database, omitted.remove(database.name()), passwords));
        omitted.values().stream()
                .filter(each -> each.owner().equals(run.owner()))
                .forEach(each -> planOmitted(each.name(), onlyChecks));
    }

    /** Files without databases need neither the right to list them, nor nodes that know them. */
    private List<DescribedDatabase> attached(boolean isOptional) {
        try {
            return Databases.list(session).databases();
        } catch (CommandException e) {
            boolean isUnsupported = e.reason() == CommandException.Reason.FAILED && e.error() == null;
            if (isOptional && (e.reason() == CommandException.Reason.DENIED || isUnsupported)) {
                return List.of();
            }
            throw e;
        }
    }

    private void plan(
            Database database, @Nullable DescribedDatabase before, Function<User, Optional<byte[]>> passwords) {
        Function<User, Optional<String>> text =
                passwords.andThen(found -> found.map(bytes -> new String(bytes, UTF_8)));
        Optional<String> password = text.apply(database.login());
        User tableOwner = database.tableOwner();
        AlterDatabaseRequest request = Databases.request(DatabaseOperation.ATTACH, database.name())
                .setUrl(database.url())
                .setUsername(database.login().name())
                .setPassword(password.orElse(""))
                .setPrincipal(database.principal())
                .setTableOwner(tableOwner == null ? "" : tableOwner.name())
                .setTableOwnerPassword(
                        Optional.ofNullable(tableOwner).flatMap(text).orElse(""))
                .setGrantedRoles(database.grantedRoles())
                .setOwner(run.owner())
                .setForce(run.takeOver());
        List<String> changes;
        if (password.isPresent()) {
            changes = validate(database, request);
        } else {
            note("The password of the database " + database.name() + " has no file, so its login is not checked.");
            changes = before == null || matches(before, request) ? List.of() : List.of("settings");
        }
        if (before == null) {
            // Only a URL that the nodes have validated is known to have no password.
            add(ChangeAction.CREATE, request, password.isPresent() ? database.url() : "");
        } else if (changes.equals(List.of("owner"))) {
            add(ChangeAction.ADOPT, request, "");
        } else if (!changes.isEmpty()) {
            add(ChangeAction.UPDATE, request, String.join(", ", changes));
        }
    }

    private List<String> validate(Database database, AlterDatabaseRequest request) {
        try {
            return send(request.setValidateOnly(true)).changes();
        } catch (CommandException e) {
            throw new CommandException(e.reason(), database.location() + ": " + e.getMessage(), e);
        }
    }

    private static boolean matches(DescribedDatabase attached, AlterDatabaseRequest request) {
        return !attached.inSettings()
                && attached.url().equals(request.url())
                && attached.username().equals(request.username())
                && attached.principal().equals(request.principal())
                && attached.tableOwner().equals(request.tableOwner())
                && attached.grantedRoles().equals(request.grantedRoles());
    }

    private void planOmitted(String name, boolean onlyChecks) {
        if (run.keepOmitted()) {
            note("The files omit the database " + name + ", which stays attached. To detach it, pass --owner "
                    + run.owner() + ".");
            return;
        }
        AlterDatabaseRequest request = Databases.request(DatabaseOperation.DETACH, name);
        if (!onlyChecks) {
            send(request.setValidateOnly(true));
        }
        add(ChangeAction.DELETE, request, "detach");
    }

    private void add(ChangeAction action, AlterDatabaseRequest request, String detail) {
        steps.add(new Step(action, ObjectKind.DATABASE, request.name(), detail));
        requests.add(request);
    }

    List<Step> steps() {
        return steps;
    }

    /** Call it after the topics and the ACLs exist, so that the relay parks no row. */
    void execute() {
        requests.forEach(request -> send(request.setValidateOnly(false)));
    }

    private AlterDatabaseResponse send(AlterDatabaseRequest request) {
        AlterDatabaseResponse response = Databases.alter(session, request);
        response.notes().forEach(this::note);
        return response;
    }

    private void note(String line) {
        if (shownNotes.add(line)) {
            notes.accept(line);
        }
    }
}
