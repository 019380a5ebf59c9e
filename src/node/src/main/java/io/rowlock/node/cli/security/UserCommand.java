package io.rowlock.node.cli.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.node.cli.session.ClientCommand;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.Confirmation;
import io.rowlock.node.cli.terminal.Row;
import io.rowlock.node.cli.terminal.Terminal;
import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.rowlock.protocol.message.AlterUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeUserScramCredentialsRequest;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rowlock user}. */
@RegisterForReflection
@Command(name = "user", description = "List, create and delete users, and set their passwords.")
public final class UserCommand extends ClientCommand {

    private static final int ITERATIONS = 8192;
    private static final int SALT_BYTES = 32;
    private static final String PASSWORD_SOURCE = "Asks for the password, or reads it from standard input.";

    public UserCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the users that have a password.")
    int list() {
        return run(session -> output().table(
                        users(session).entrySet().stream()
                                .map(user -> new Row()
                                        .with("user", user.getKey())
                                        .with(
                                                "mechanisms",
                                                user.getValue().stream()
                                                        .map(ScramAlgorithm::mechanismName)
                                                        .toList()))
                                .toList(),
                        "There are no users."));
    }

    @Command(description = {"Create a user.", PASSWORD_SOURCE})
    int create(@Parameters(paramLabel = "NAME", description = "The user.") String name) {
        return run(session -> {
            if (users(session).containsKey(name)) {
                throw CommandException.failed("The user " + name + " exists: see rowlock user set-password.");
            }
            store(session, name);
            output().done(new Row().with("user", name), "Created the user " + name + ".");
        });
    }

    @Command(
            name = "set-password",
            description = {"Change a user's password.", PASSWORD_SOURCE})
    int setPassword(@Parameters(paramLabel = "NAME", description = "The user.") String name) {
        return run(session -> {
            mechanisms(session, name);
            store(session, name);
            output().done(new Row().with("user", name), "Changed the password of " + name + ".");
        });
    }

    @Command(description = "Delete a user. Its ACLs stay.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "The user.") String name, @Mixin Confirmation confirmation) {
        return run(session -> {
            List<ScramAlgorithm> mechanisms = mechanisms(session, name);
            confirmation.require(terminal, "Delete the user " + name + "?");
            mechanisms.forEach(algorithm -> alter(
                    session,
                    name,
                    new AlterUserScramCredentialsRequest()
                            .setDeletions(List.of(
                                    new ScramCredentialDeletion().setName(name).setMechanism(algorithm.code())))));
            output().done(new Row().with("user", name), "Deleted the user " + name + ".");
        });
    }

    /** Sets both SCRAM mechanisms, so that no old password stays valid. A request may change a user only once. */
    private void store(Session session, String name) {
        byte[] password = readPassword(name);
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            byte[] salt = SecureBytes.next(SALT_BYTES);
            ScramCredentialUpsertion credential = new ScramCredentialUpsertion()
                    .setName(name)
                    .setMechanism(algorithm.code())
                    .setIterations(ITERATIONS)
                    .setSalt(salt)
                    .setSaltedPassword(algorithm.saltedPassword(password, salt, ITERATIONS));
            alter(session, name, new AlterUserScramCredentialsRequest().setUpsertions(List.of(credential)));
        }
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
        return password;
    }

    private static void alter(Session session, String name, AlterUserScramCredentialsRequest request) {
        session.execute(
                request,
                AlterUserScramCredentialsResponse.class,
                response -> response.results()
                        .forEach(result ->
                                Errors.check(result.errorCode(), result.errorMessage(), "change the user " + name)));
    }

    /** Fails if the user does not exist. */
    private static List<ScramAlgorithm> mechanisms(Session session, String name) {
        List<ScramAlgorithm> mechanisms = users(session).get(name);
        if (mechanisms == null) {
            throw CommandException.failed("The user " + name + " does not exist: see rowlock user list.");
        }
        return mechanisms;
    }

    private static Map<String, List<ScramAlgorithm>> users(Session session) {
        return session.call(
                new DescribeUserScramCredentialsRequest().setUsers(null),
                DescribeUserScramCredentialsResponse.class,
                response -> {
                    Errors.check(response.errorCode(), response.errorMessage(), "list the users");
                    Map<String, List<ScramAlgorithm>> users = new TreeMap<>();
                    for (DescribeUserScramCredentialsResult user : response.results()) {
                        Errors.check(user.errorCode(), user.errorMessage(), "describe the user " + user.user());
                        users.put(
                                user.user(),
                                user.credentialInfos().stream()
                                        .flatMap(each -> ScramAlgorithm.ofCode(each.mechanism()).stream())
                                        .sorted()
                                        .toList());
                    }
                    return users;
                });
    }
}
