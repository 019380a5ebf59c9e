package io.rowlock.admin;

import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclMismatch;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.rowlock.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.rowlock.protocol.message.AlterUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsRequest;
import io.rowlock.protocol.message.DescribeScramSaltsRequest.SaltedPassword;
import io.rowlock.protocol.message.DescribeScramSaltsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.ScramSalt;
import io.rowlock.protocol.message.DescribeUserScramCredentialsRequest;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Manages SCRAM credentials. */
public final class Users {

    public static final int ITERATIONS = 8192;
    public static final int SALT_BYTES = 32;

    private Users() {}

    /**
     * Fails if the user would inherit the rights of a deleted one. A node alone would accept that just after the deletion, because
     * Kafka's tools replace a credential in this way.
     */
    public static void create(AdminSession session, String name, byte[] password) {
        String inheritance = describe(session, name, List.of()).inheritance();
        if (!inheritance.isEmpty()) {
            throw AdminErrors.failure(ErrorCode.POLICY_VIOLATION, inheritance);
        }
        setPassword(session, name, password);
    }

    /**
     * Sets both SCRAM mechanisms, so that no old password stays valid. A credential that already has the password stays as it is,
     * because a new salt would disconnect its clients.
     *
     * @return whether anything was changed
     */
    public static boolean setPassword(AdminSession session, String name, byte[] password) {
        Set<Byte> current = mechanismsWith(session, name, password);
        List<ScramCredentialUpsertion> credentials = new ArrayList<>();
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            if (!current.contains(algorithm.code())) {
                byte[] salt = SecureBytes.next(SALT_BYTES);
                credentials.add(new ScramCredentialUpsertion()
                        .setName(name)
                        .setMechanism(algorithm.code())
                        .setIterations(ITERATIONS)
                        .setSalt(salt)
                        .setSaltedPassword(algorithm.saltedPassword(password, salt, ITERATIONS)));
            }
        }
        if (!credentials.isEmpty()) {
            alter(session, name, credentials, part -> new AlterUserScramCredentialsRequest().setUpsertions(part));
        }
        return !credentials.isEmpty();
    }

    /** Returns the codes of the mechanisms that are known to have this password. */
    public static Set<Byte> mechanismsWith(AdminSession session, String name, byte[] password) {
        List<SaltedPassword> salted = describe(session, name, List.of()).salts().stream()
                .flatMap(stored -> ScramAlgorithm.ofCode(stored.mechanism()).stream()
                        .map(algorithm -> new SaltedPassword()
                                .setValue(algorithm.saltedPassword(password, stored.salt(), stored.iterations()))))
                .toList();
        return salted.isEmpty()
                ? Set.of()
                : describe(session, name, salted).salts().stream()
                        .filter(ScramSalt::matches)
                        .map(ScramSalt::mechanism)
                        .collect(Collectors.toSet());
    }

    static DescribeScramSaltsResponse describe(AdminSession session, String name, List<SaltedPassword> compared) {
        try {
            return session.call(
                    new DescribeScramSaltsRequest().setUsers(List.of(name)).setSaltedPasswords(compared),
                    DescribeScramSaltsResponse.class,
                    response -> {
                        AdminErrors.check(response.errorCode(), response.errorMessage(), "change the user " + name);
                        return response;
                    });
        } catch (CommandException e) {
            // Without an error code, the client has found that the broker does not serve the request, like Apache
            // Kafka.
            if (e.reason() == CommandException.Reason.FAILED && e.error() == null) {
                return new DescribeScramSaltsResponse();
            }
            throw e;
        }
    }

    public static void delete(AdminSession session, String name, List<ScramAlgorithm> mechanisms) {
        List<ScramCredentialDeletion> deletions = mechanisms.stream()
                .map(algorithm -> new ScramCredentialDeletion().setName(name).setMechanism(algorithm.code()))
                .toList();
        alter(session, name, deletions, part -> new AlterUserScramCredentialsRequest().setDeletions(part));
    }

    /** Fails if a new user cannot have this name. */
    public static void requireAbsent(AdminSession session, String name) {
        if (!AclMismatch.trim(name).equals(name)) {
            throw CommandException.usage("The name '" + name
                    + "' has a space at its start or end, so no ACL could name the user. Remove it.");
        }
        if (list(session).containsKey(name)) {
            throw AdminErrors.failure(ErrorCode.DUPLICATE_RESOURCE, "The user " + name + " exists.");
        }
    }

    /** Makes all changes or none. Only Apache Kafka needs a request for each. */
    private static <T> void alter(
            AdminSession session,
            String name,
            List<T> changes,
            Function<List<T>, AlterUserScramCredentialsRequest> request) {
        try {
            alter(session, name, request.apply(changes));
        } catch (CommandException e) {
            if (e.error() != ErrorCode.DUPLICATE_RESOURCE) {
                throw e;
            }
            changes.forEach(change -> alter(session, name, request.apply(List.of(change))));
        }
    }

    private static void alter(AdminSession session, String name, AlterUserScramCredentialsRequest request) {
        session.execute(
                request,
                AlterUserScramCredentialsResponse.class,
                response -> response.results()
                        .forEach(result -> AdminErrors.check(
                                result.errorCode(), result.errorMessage(), "change the user " + name)));
    }

    /** Fails if the user does not exist. */
    public static List<ScramAlgorithm> mechanisms(AdminSession session, String name) {
        List<ScramAlgorithm> mechanisms = list(session).get(name);
        if (mechanisms == null) {
            throw AdminErrors.failure(ErrorCode.RESOURCE_NOT_FOUND, "The user " + name + " does not exist.");
        }
        return mechanisms;
    }

    public static Map<String, List<ScramAlgorithm>> list(AdminSession session) {
        return session.call(
                new DescribeUserScramCredentialsRequest().setUsers(null),
                DescribeUserScramCredentialsResponse.class,
                response -> {
                    AdminErrors.check(response.errorCode(), response.errorMessage(), "list the users");
                    Map<String, List<ScramAlgorithm>> users = new TreeMap<>();
                    for (DescribeUserScramCredentialsResult user : response.results()) {
                        AdminErrors.check(user.errorCode(), user.errorMessage(), "describe the user " + user.user());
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
