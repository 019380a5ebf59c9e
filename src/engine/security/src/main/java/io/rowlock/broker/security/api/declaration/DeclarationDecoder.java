package io.rowlock.broker.security.api.declaration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.security.api.acl.AclCodes;
import io.rowlock.broker.security.api.quota.InvalidQuotaException;
import io.rowlock.broker.security.api.quota.QuotaValidator;
import io.rowlock.broker.security.declaration.Declared;
import io.rowlock.broker.security.declaration.Owners;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredAcl;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredQuota;
import io.rowlock.protocol.message.ApplyDeclarationsRequest.DeclaredUser;
import io.rowlock.protocol.message.CreateAclsRequest;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates an ApplyDeclarations request, with the checks of the Kafka APIs that it replaces. */
final class DeclarationDecoder {

    private static final Pattern OWNER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]{0,252}");
    private static final int SHOWN_CHARS_MAX = 200;

    /** A part of the request is invalid. The message is for the client. */
    static final class InvalidDeclarationException extends Exception {

        private static final long serialVersionUID = 1;

        InvalidDeclarationException(String kind, String name, @Nullable String problem) {
            super(
                    "The " + kind + " '" + shown(name) + "' is invalid. " + shown(String.valueOf(problem)),
                    null,
                    false,
                    false);
        }

        private static String shown(String text) {
            return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
        }
    }

    private DeclarationDecoder() {}

    /** @param asTeam whether the caller has only the rights of a team */
    static Declared decode(ApplyDeclarationsRequest request, Principal caller, boolean asTeam)
            throws InvalidDeclarationException {
        if (!OWNER.matcher(request.owner()).matches()) {
            throw new InvalidDeclarationException(
                    "owner",
                    request.owner(),
                    "Write up to 253 ASCII letters, digits, '.', '_', '/' and '-', starting with a letter or digit.");
        }
        if (request.revision() < Owners.NO_REVISION) {
            throw new InvalidDeclarationException("revision", Long.toString(request.revision()), "It is negative.");
        }
        Set<String> users = new LinkedHashSet<>();
        ScramChanges passwords = new ScramChanges();
        for (DeclaredUser user : request.users()) {
            String problem = users.add(user.name()) ? addCredentials(user, passwords) : "It is listed twice.";
            if (problem != null) {
                throw new InvalidDeclarationException("user", user.name(), problem);
            }
        }
        return new Declared(
                request.owner(),
                caller.name(),
                request.revision(),
                request.resetRevision(),
                request.takeOver(),
                request.keepOmitted(),
                names("topic", request.topics(), TopicNames::problem),
                names("topic", request.deletedTopics(), TopicNames::problem),
                names("subject", request.subjects(), DeclarationDecoder::keyProblem),
                users,
                passwords,
                acls(request.acls()),
                quotas(request.quotas()),
                acls(request.acls().stream().filter(DeclaredAcl::needed).toList()),
                asTeam ? caller : null);
    }

    /** Returns the problem, or null. A password needs every mechanism, or the previous one would stay valid with the other. */
    private static @Nullable String addCredentials(DeclaredUser user, ScramChanges passwords) {
        if (user.credentials().isEmpty()) {
            return keyProblem(user.name());
        }
        if (user.credentials().size() != ScramAlgorithm.values().length) {
            return "It needs a credential for each SCRAM mechanism, or none.";
        }
        user.credentials()
                .forEach(one -> passwords.upsert(
                        user.name(), one.mechanism(), one.iterations(), one.salt(), one.saltedPassword()));
        return passwords.problem(user.name());
    }

    private static @Nullable String keyProblem(String name) {
        return name.isEmpty() || name.indexOf('\0') >= 0 || name.getBytes(UTF_8).length > EntryEditor.MAX_KEY_BYTES
                ? "A name must have 1 to " + EntryEditor.MAX_KEY_BYTES + " bytes and no NUL character."
                : null;
    }

    private static Set<String> names(String kind, List<String> names, Function<String, @Nullable String> check)
            throws InvalidDeclarationException {
        for (String name : names) {
            String problem = check.apply(name);
            if (problem != null) {
                throw new InvalidDeclarationException(kind, name, problem);
            }
        }
        return new LinkedHashSet<>(names);
    }

    private static Set<Acl> acls(List<DeclaredAcl> declared) throws InvalidDeclarationException {
        Set<Acl> acls = new LinkedHashSet<>();
        for (DeclaredAcl acl : declared) {
            try {
                acls.add(AclCodes.acl(new CreateAclsRequest.AclCreation()
                        .setResourceType(acl.resourceType())
                        .setResourcePatternType(acl.patternType())
                        .setResourceName(acl.resourceName())
                        .setPrincipal(acl.principal())
                        .setHost(acl.host())
                        .setOperation(acl.operation())
                        .setPermissionType(acl.permissionType())));
            } catch (AclCodes.InvalidAclException e) {
                throw new InvalidDeclarationException("ACL of", acl.principal(), e.getMessage());
            }
        }
        return acls;
    }

    private static Map<Declared.Quota, Double> quotas(List<DeclaredQuota> declared) throws InvalidDeclarationException {
        Map<Declared.Quota, Double> quotas = new LinkedHashMap<>();
        for (DeclaredQuota quota : declared) {
            ClientQuotas.Alteration alteration = alteration(quota);
            for (Map.Entry<QuotaKey, Double> limit : alteration.values().entrySet()) {
                if (quotas.put(new Declared.Quota(alteration.entity(), limit.getKey()), limit.getValue()) != null) {
                    throw invalid(quota, "It is listed twice.");
                }
            }
        }
        return quotas;
    }

    private static ClientQuotas.Alteration alteration(DeclaredQuota quota) throws InvalidDeclarationException {
        try {
            return QuotaValidator.alteration(new AlterClientQuotasRequest.EntryData()
                    .setEntity(quota.entity().stream()
                            .map(part -> new AlterClientQuotasRequest.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName()))
                            .toList())
                    .setOps(quota.limits().stream()
                            .map(limit -> new AlterClientQuotasRequest.OpData()
                                    .setKey(limit.key())
                                    .setValue(limit.value()))
                            .toList()));
        } catch (InvalidQuotaException e) {
            throw invalid(quota, e.getMessage());
        }
    }

    private static InvalidDeclarationException invalid(DeclaredQuota quota, @Nullable String problem) {
        String entity = quota.entity().stream()
                .map(part -> part.entityType() + "=" + Objects.requireNonNullElse(part.entityName(), "<default>"))
                .collect(Collectors.joining(","));
        return new InvalidDeclarationException("quota of", entity, problem);
    }
}
