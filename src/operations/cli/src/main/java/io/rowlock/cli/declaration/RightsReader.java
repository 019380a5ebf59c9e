package io.rowlock.cli.declaration;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Quotas;
import io.rowlock.cli.declaration.Declarations.User;
import io.rowlock.cli.yaml.Field;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the kinds KafkaUser, AccessRules and ClientQuota. */
final class RightsReader {

    private static final int USERS_MAX = 10_000;
    private static final int ENTITIES_MAX = 10_000;
    private static final int ACLS_MAX = 50_000;

    /** Whether a type of authentication uses a certificate, whose principal is its distinguished name. */
    private static final Map<String, Boolean> USES_CERTIFICATE =
            Map.of(Vocabulary.SCRAM, false, "tls", true, "tls-external", true);

    final List<User> users = new ArrayList<>();
    final Set<AclBinding> acls = new LinkedHashSet<>();
    final Map<List<Quotas.Part>, Map<String, Double>> quotas = new LinkedHashMap<>();

    private final UniqueNames<String> names = new UniqueNames<>("user", USERS_MAX);
    private final UniqueNames<List<Quotas.Part>> entities = new UniqueNames<>("quota entity", ENTITIES_MAX);
    private final Consumer<String> notes;

    RightsReader(Consumer<String> notes) {
        this.notes = notes;
    }

    void readUser(Field resource) {
        Field spec =
                resource.get("spec").allowOnly("userName", "authentication", "authorization", "quotas", "template");
        spec.get("template").allowOnly("secret").get("secret").allowOnly("metadata");
        if (ResourceReader.pause(resource).isTrue()) {
            throw ResourceReader.pause(resource)
                    .error(
                            "is not supported for users, because skipping a user would delete it. Remove the annotation.");
        }
        Field name = ResourceReader.name(resource, "userName");
        String user = readAuthentication(resource, name);
        names.add(user, name);

        Field authorization = spec.get("authorization").allowOnly("type", "acls");
        if (!authorization.isAbsent()) {
            authorization.get("type").choice(Map.of("simple", true));
            readRules(Vocabulary.USER_PREFIX + user, authorization.get("acls"));
        }
        readLimits(List.of(new Quotas.Part(Quotas.USER, user)), spec.get("quotas"), Vocabulary.USER_QUOTAS);
    }

    /** Returns the name that ACLs and quotas use. */
    private String readAuthentication(Field resource, Field name) {
        Field authentication = resource.get("spec").get("authentication");
        if (authentication.isAbsent()) {
            return name.name();
        }
        Field type = authentication
                .allowOnly("type", "password", "validityDays", "renewalDays")
                .get("type");
        if (type.choice(USES_CERTIFICATE)) {
            authentication.allowOnly("type", "validityDays", "renewalDays");
            if (type.name().equalsIgnoreCase("tls")) {
                notes.accept(type.location() + ": Rowlock issues no certificates. The user needs one for CN="
                        + name.name() + ".");
            }
            return "CN=" + name.name();
        }
        Field password = authentication.allowOnly("type", "password").get("password");
        if (password.isAbsent()) {
            String secret = fileName(resource.get("metadata").get("name"));
            users.add(new User(name.location(), name.name(), secret, "password", false));
        } else {
            users.add(withPassword(name.name(), password));
        }
        return name.name();
    }

    /** Reads the reference to a password's Secret. */
    static User withPassword(String name, Field password) {
        Field reference = password.allowOnly("valueFrom")
                .get("valueFrom")
                .allowOnly("secretKeyRef")
                .get("secretKeyRef")
                .allowOnly("name", "key", "optional");
        return new User(
                reference.location(),
                name,
                fileName(reference.get("name")),
                fileName(reference.get("key")),
                !reference.get("optional").isTrue());
    }

    /** A resource must not make the command read a file outside the directory of secrets. */
    private static String fileName(Field field) {
        if (!field.name().matches("(?!\\.\\.?$)[^/\\\\]+")) {
            throw field.error("names a password's file, so it cannot have a slash, or be . or ..");
        }
        return field.name();
    }

    void readAccessRules(Field resource) {
        Field spec = resource.get("spec").allowOnly("principal", "acls");
        Field principal = spec.get("principal");
        if (!principal.name().contains(":")) {
            throw principal.error("has no type. Write it like User:alice.");
        }
        readRules(principal.name(), spec.get("acls"));
    }

    void readRules(String principal, Field rules) {
        for (Field rule : rules.items()) {
            rule.allowOnly("resource", "type", "host", "operation", "operations");
            Field resource = rule.get("resource").allowOnly("type", "name", "patternType");
            ResourceType type = resource.get("type").choice(Vocabulary.RESOURCE_TYPES);
            String name = type == ResourceType.CLUSTER
                    ? ResourceType.CLUSTER_NAME
                    : resource.get("name").name();
            Field pattern = resource.get("patternType");
            Field host = rule.get("host");
            Field permission = rule.get("type");
            for (Field operation : operations(rule)) {
                AclBinding acl = new AclBinding(
                        type,
                        pattern.isMissing() ? PatternType.LITERAL : pattern.choice(Vocabulary.PATTERN_TYPES),
                        name,
                        principal,
                        host.isMissing() ? "*" : host.name(),
                        operation.choice(Vocabulary.OPERATIONS),
                        permission.isMissing() ? Permission.ALLOW : permission.choice(Vocabulary.PERMISSIONS));
                add(acl, rule);
            }
        }
    }

    void add(AclBinding acl, Field declaration) {
        String mismatch = acl.mismatch();
        if (mismatch != null) {
            throw declaration.error("has an ACL that cannot match. " + mismatch);
        }
        acls.add(acl);
        if (acls.size() > ACLS_MAX) {
            throw declaration.error("exceeds the limit of " + ACLS_MAX + " ACLs. Use prefixes.");
        }
    }

    /** Strimzi's older versions have one operation in each rule. */
    private static List<Field> operations(Field rule) {
        List<Field> operations = new ArrayList<>(rule.get("operations").items());
        if (!rule.get("operation").isAbsent()) {
            operations.add(rule.get("operation"));
        }
        if (operations.isEmpty()) {
            throw rule.get("operations").error("must list an operation, such as Read.");
        }
        return operations;
    }

    void readClientQuota(Field resource) {
        Field spec = resource.get("spec").allowOnly("user", "clientId", "ip", "defaults", "quotas");
        Map<String, Quotas.Part> parts = new TreeMap<>();
        Vocabulary.ENTITY_TYPES.forEach((field, type) -> {
            if (spec.names().contains(field)) {
                parts.put(type, new Quotas.Part(type, spec.get(field).text(Field.TEXT_CHARS_MAX)));
            }
        });
        for (Field item : spec.get("defaults").items()) {
            String type = item.choice(Vocabulary.ENTITY_TYPES);
            if (parts.put(type, new Quotas.Part(type, null)) != null) {
                throw item.error("repeats a part of the entity.");
            }
        }
        boolean hasIp = parts.containsKey(Quotas.IP);
        if (parts.isEmpty() || (hasIp && parts.size() > 1)) {
            throw spec.error("needs a user, a clientId, both, or only an ip.");
        }
        readLimits(
                List.copyOf(parts.values()), spec.get("quotas"), hasIp ? Vocabulary.IP_QUOTAS : Vocabulary.USER_QUOTAS);
    }

    private void readLimits(List<Quotas.Part> entity, Field limits, Map<String, String> keys) {
        Map<String, Double> values = new TreeMap<>();
        for (String field : limits.allowOnly(keys.keySet()).names()) {
            if (!limits.get(field).isAbsent()) {
                values.put(
                        Objects.requireNonNull(keys.get(field)),
                        limits.get(field).positiveNumber().doubleValue());
            }
        }
        if (!values.isEmpty()) {
            entities.add(entity, limits);
            quotas.put(entity, values);
        }
    }
}
