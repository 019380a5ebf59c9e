package io.rowlock.cli.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.UserRights;
import io.rowlock.admin.Users;
import io.rowlock.admin.result.UserSummary;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock user}. */
@RegisterForReflection
@Command(name = "user", description = "List, create and delete users, and set their passwords.")
public final class UserCommand extends ClientCommand {

    private static final String PASSWORD_SOURCE = "Asks for the password, or reads it from standard input.";

    public UserCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the users that have a password.")
    int list() {
        return run(session -> output().table(
                        UserSummary.list(session),
                        user -> new Row().with("user", user.name()).with("mechanisms", user.mechanisms()),
                        "There are no users."));
    }

    @Command(description = {"Create a user.", PASSWORD_SOURCE})
    int create(
            @Parameters(paramLabel = "NAME", description = "The user.") String name,
            @Option(names = "--keep-rights", description = "Keep the ACLs and quotas of a deleted user of this name.")
                    boolean keepsRights,
            @Option(
                            names = "--reset-rights",
                            description = "Delete the ALLOW ACLs and quotas of a deleted user of this name.")
                    boolean resetsRights) {
        return run(session -> {
            if (keepsRights && resetsRights) {
                throw CommandException.usage("Pass either --keep-rights or --reset-rights.");
            }
            Users.requireAbsent(session, name);
            byte[] password = readPassword(name);
            if (keepsRights || resetsRights) {
                UserRights rights = UserRights.leftBy(session, name);
                if (keepsRights) {
                    rights.grantAgain(session);
                } else {
                    rights.delete(session);
                }
                terminal.note((keepsRights ? "Kept " : "Deleted ")
                        + Output.count(rights.acls().size(), "ACL") + " and "
                        + Output.count(rights.quotas().size(), "quota") + " of " + name + ".");
            }
            Users.create(session, name, password);
            output().done(new Row().with("user", name), "Created the user " + name + ".");
        });
    }

    @Command(
            name = "set-password",
            description = {"Change a user's password.", PASSWORD_SOURCE})
    int setPassword(@Parameters(paramLabel = "NAME", description = "The user.") String name) {
        return run(session -> {
            Users.mechanisms(session, name);
            boolean changed = Users.setPassword(session, name, readPassword(name));
            output().done(
                            new Row().with("user", name).with("changed", changed),
                            changed
                                    ? "Changed the password of " + name + "."
                                    : "The user " + name + " already has this password.");
        });
    }

    @Command(description = "Delete a user. Its ACLs stay.")
    int delete(@Parameters(paramLabel = "NAME", description = "The user.") String name, @Mixin Preview preview) {
        return run(session -> {
            List<ScramAlgorithm> mechanisms = Users.mechanisms(session, name);
            if (!preview.proceeds(terminal, "Delete the user " + name + "?")) {
                return;
            }
            Users.delete(session, name, mechanisms);
            output().done(
                            new Row().with("user", name),
                            "Deleted the user " + name + ". Any ACLs and quotas of that name stay.");
        });
    }

    private byte[] readPassword(String name) {
        String typed = terminal.askPassword("New password of " + name + ": ");
        if (typed != null && !typed.equals(terminal.askPassword("Repeat it: "))) {
            throw CommandException.usage("The passwords differ.");
        }
        byte[] password = typed != null ? typed.getBytes(UTF_8) : terminal.in().next();
        if (password == null || password.length == 0) {
            throw CommandException.usage(
                    "The password is empty: type it at a terminal, or write it to standard input.");
        }
        if (!Arrays.equals(new String(password, UTF_8).getBytes(UTF_8), password)) {
            throw CommandException.usage(
                    "The password is not UTF-8, so Kafka's clients could not send it: save it as UTF-8.");
        }
        return password;
    }

    @Override
    protected String advice(ErrorCode error) {
        return error == ErrorCode.RESOURCE_NOT_FOUND ? " See rowlock user list." : super.advice(error);
    }
}
