package io.rowlock.cli.apply;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Quotas;
import io.rowlock.admin.Users;
import io.rowlock.cli.declaration.Declarations;
import io.rowlock.ports.SecureBytes;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.protocol.declaration.ObjectKind;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredAcl;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredCredential;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredEntityPart;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredLimit;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredQuota;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredUser;
import io.rowlock.protocol.message.ApplyDeclarationsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsRequest;
import io.rowlock.protocol.message.DescribeScramSaltsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.ScramSalt;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes of users, ACLs, quotas, owners and the revision. A node plans them, and makes them in one transaction. */
final class RightsPlan {

    private static final String ACTION = "apply the declarations";

    private final AdminSession session;
    private final ApplyDeclarationsRequest request;
    private final Map<String, byte[]> passwords;
    private final Map<List<Object>, ScramSalt> salts;
    private final ApplyDeclarationsResponse planned;

    /**
     * @param request has the owner and the options
     * @param deletedTopics those that tombstones will delete
     */
    RightsPlan(
            AdminSession session,
            ApplyDeclarationsRequest request,
            Declarations declared,
            List<String> deletedTopics,
            Map<String, byte[]> passwords) {
        this.session = session;
        this.passwords = passwords;
        this.salts = storedSalts();
        this.request = request.setTopics(
                        declared.topics().stream().map(Declarations.Topic::name).toList())
                .setDeletedTopics(deletedTopics)
                .setSubjects(declared.schemas().stream()
                        .map(Declarations.Schema::subject)
                        .distinct()
                        .toList())
                .setUsers(declared.users().parallelStream()
                        .map(user -> user(user.name(), salts))
                        .toList())
                .setAcls(Stream.concat(
                                declared.acls().stream().map(RightsPlan::acl),
                                declared.needs().acls().stream()
                                        .map(needed -> acl(needed).setNeeded(true)))
                        .toList())
                .setQuotas(declared.quotas().entrySet().stream()
                        .map(quota -> quota(quota.getKey(), quota.getValue()))
                        .toList());
        this.planned = send(request.setValidateOnly(true));
    }

    List<Step> steps() {
        return steps(planned);
    }

    /** For a request that keeps omitted objects, the deletions that it would otherwise make. */
    List<Step> omitted() {
        ApplyDeclarationsResponse pruning = send(request.setKeepOmitted(false));
        request.setKeepOmitted(true);
        return deletions(steps(pruning));
    }

    static List<Step> deletions(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.action() == ChangeAction.DELETE)
                .toList();
    }

    private static List<Step> steps(ApplyDeclarationsResponse plan) {
        return plan.changes().stream()
                .map(change -> new Step(
                        ChangeAction.valueOf(change.action().toUpperCase(Locale.ROOT)),
                        ObjectKind.valueOf(change.kind().toUpperCase(Locale.ROOT)),
                        change.name(),
                        change.detail()))
                .toList();
    }

    Set<String> createdUsers() {
        return users(ChangeAction.CREATE);
    }

    private Set<String> users(ChangeAction action) {
        return steps().stream()
                .filter(step -> step.kind() == ObjectKind.USER && step.action() == action)
                .map(Step::name)
                .collect(Collectors.toSet());
    }

    /** The ACLs that services need, and that the user's team may not grant. */
    List<String> missingAcls() {
        return planned.missingAcls();
    }

    boolean changesRevision() {
        return planned.changesRevision();
    }

    /** Fails if the revision has become stale, or if the changes are no longer the planned ones. */
    void execute() {
        // A new password gets new salts. A mechanism that already has the password keeps its salt, and so its
        // connections.
        Set<String> changed = users(ChangeAction.UPDATE);
        send(request.setValidateOnly(false)
                .setPlanChecksum(planned.planChecksum())
                .setUsers(request.users().stream()
                        .map(user ->
                                changed.contains(user.name()) ? user(user.name(), matchingSalts(user.name())) : user)
                        .toList()));
    }

    private Map<List<Object>, ScramSalt> matchingSalts(String user) {
        Set<Byte> matching = Users.mechanismsWith(session, user, Objects.requireNonNull(passwords.get(user)));
        return salts.entrySet().stream()
                .filter(salt -> salt.getValue().user().equals(user)
                        && matching.contains(salt.getValue().mechanism()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private ApplyDeclarationsResponse send(ApplyDeclarationsRequest message) {
        return call(message, ApplyDeclarationsResponse.class, response -> {
            AdminErrors.check(response.errorCode(), response.errorMessage(), ACTION);
            return response;
        });
    }

    /** Returns the salts by user and mechanism. */
    private Map<List<Object>, ScramSalt> storedSalts() {
        if (passwords.isEmpty()) {
            return Map.of();
        }
        return call(
                new DescribeScramSaltsRequest().setUsers(List.copyOf(passwords.keySet())),
                DescribeScramSaltsResponse.class,
                response -> {
                    AdminErrors.check(response.errorCode(), response.errorMessage(), "compare the passwords");
                    return response.salts().stream()
                            .collect(Collectors.toMap(salt -> List.of(salt.user(), salt.mechanism()), salt -> salt));
                });
    }

    private <R extends ApiMessage, T> T call(ApiMessage message, Class<R> type, Function<R, T> reader) {
        try {
            return session.call(message, type, reader);
        } catch (CommandException e) {
            // A response has an error code. Without one, the client has found that the broker does not serve the
            // request.
            if (e.reason() == CommandException.Reason.FAILED && e.error() == null) {
                throw new CommandException(
                        e.reason(),
                        e.getMessage() + ". rowlock apply needs a Rowlock cluster whose nodes all have this release.",
                        e);
            }
            throw e;
        }
    }

    private DeclaredUser user(String name, Map<List<Object>, ScramSalt> salts) {
        byte[] password = passwords.get(name);
        List<DeclaredCredential> credentials = new ArrayList<>();
        if (password != null) {
            for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
                ScramSalt stored = salts.get(List.<Object>of(name, algorithm.code()));
                byte[] salt = stored == null ? SecureBytes.next(Users.SALT_BYTES) : stored.salt();
                int iterations = stored == null ? Users.ITERATIONS : stored.iterations();
                credentials.add(new DeclaredCredential()
                        .setMechanism(algorithm.code())
                        .setIterations(iterations)
                        .setSalt(salt)
                        .setSaltedPassword(algorithm.saltedPassword(password, salt, iterations)));
            }
        }
        return new DeclaredUser().setName(name).setCredentials(credentials);
    }

    private static DeclaredAcl acl(AclBinding acl) {
        return new DeclaredAcl()
                .setResourceType(acl.resourceType().code())
                .setPatternType(acl.patternType().code())
                .setResourceName(acl.resourceName())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    private static DeclaredQuota quota(List<Quotas.Part> entity, Map<String, Double> limits) {
        return new DeclaredQuota()
                .setEntity(entity.stream()
                        .map(part -> new DeclaredEntityPart()
                                .setEntityType(part.type())
                                .setEntityName(part.name()))
                        .toList())
                .setLimits(limits.entrySet().stream()
                        .map(limit -> new DeclaredLimit().setKey(limit.getKey()).setValue(limit.getValue()))
                        .toList());
    }
}
