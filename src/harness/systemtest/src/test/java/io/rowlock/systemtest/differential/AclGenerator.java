package io.rowlock.systemtest.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Adds random ACLs, and requests of the APIs that administer security, to the sequences of {@link Generator}. */
final class AclGenerator {
    /** The APIs that only this class generates. Except for ACLs, their requests change nothing. */
    static final List<ApiKeys> APIS = List.of(
            ApiKeys.CREATE_ACLS,
            ApiKeys.DESCRIBE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.UNREGISTER_BROKER);

    private static final String SUPER_USER = "admin";
    private static final Map<String, Object> ANY_ACL = Map.of(
            "resource_type_filter", ResourceType.ANY.code(),
            "pattern_type_filter", PatternType.ANY.code(),
            "operation", AclOperation.ANY.code(),
            "permission_type", AclPermissionType.ANY.code());

    private final Chance chance;
    private final ServedVersions versions;
    private final List<Request> sequence = new ArrayList<>();

    /** Lets the super user create the topics and producers that {@code plain} starts with. */
    private AclGenerator(long seed, ServedVersions versions, List<Request> plain) {
        this.chance = new Chance(new SplittableRandom(seed).nextLong());
        this.versions = versions;
        plain.stream()
                .limit(Generator.SETUP_REQUESTS)
                .map(each -> new Request(each.api(), each.version(), SUPER_USER, each.label(), false, each.body()))
                .forEach(sequence::add);
    }

    /** @param granted whether users begin with all rights, so that long flows get far before an ACL denies a step */
    static List<Request> sequence(long seed, ServedVersions versions, List<Request> plain, boolean granted) {
        AclGenerator generator = new AclGenerator(seed, versions, plain);
        if (granted) {
            generator.grantAll();
        }
        generator.createAcls(generator.chance.of(4, 12, 30));
        boolean waiting = false;
        for (Request request : plain.subList(Generator.SETUP_REQUESTS, plain.size())) {
            // A user's next request would wait for its pending one.
            if (!waiting) {
                generator.interject();
            }
            generator.sequence.add(request);
            waiting = request.waits() || request.api() == ApiKeys.HEARTBEAT;
        }
        return generator.sequence;
    }

    /** The requests of {@code plain} and every version of {@link #APIS}, from users that have no rights. */
    static List<Request> withoutRights(long seed, ServedVersions versions, List<Request> plain) {
        AclGenerator generator = new AclGenerator(seed, versions, plain);
        generator.sequence.addAll(plain.subList(Generator.SETUP_REQUESTS, plain.size()));
        for (ApiKeys api : APIS) {
            for (int version = versions.lowest(api); version <= versions.highest(api); version++) {
                generator.sequence.add(new Request(api, (short) version, "a", "", false, generator.body(api)));
            }
        }
        return generator.sequence;
    }

    /** The requests, from users that have all rights on groups and transactional ids, and none on topics. */
    static List<Request> withoutTopicRights(List<Request> requests) {
        Map<String, Object> acls = allowAll(Stream.of(ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID));
        Request grant = new Request(ApiKeys.CREATE_ACLS, (short) 3, SUPER_USER, "", false, acls);
        return Stream.concat(Stream.of(grant), requests.stream()).toList();
    }

    static Request describeAll() {
        return new Request(ApiKeys.DESCRIBE_ACLS, (short) 3, SUPER_USER, "", false, ANY_ACL);
    }

    static Request deleteAll() {
        return new Request(ApiKeys.DELETE_ACLS, (short) 3, SUPER_USER, "", false, Map.of("filters", List.of(ANY_ACL)));
    }

    private void interject() {
        if (chance.in(15)) {
            createAcls(3);
        } else if (chance.in(5)) {
            ApiKeys api = APIS.get(chance.below(APIS.size()));
            add(api, chance.of("a", "b", SUPER_USER), body(api));
        }
    }

    /** Grants all rights on each type of resource, except perhaps one. */
    private void grantAll() {
        List<ResourceType> types = List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);
        int omitted = chance.below(2 * types.size());
        add(ApiKeys.CREATE_ACLS, SUPER_USER, allowAll(types.stream().filter(type -> types.indexOf(type) != omitted)));
    }

    private static Map<String, Object> allowAll(Stream<ResourceType> types) {
        List<?> acls = types.map(type -> Map.of(
                        "resource_type", type.code(),
                        "resource_name", "*",
                        "resource_pattern_type", PatternType.LITERAL.code(),
                        "principal", "User:*",
                        "host", "*",
                        "operation", AclOperation.ALL.code(),
                        "permission_type", AclPermissionType.ALLOW.code()))
                .toList();
        return Map.of("creations", acls);
    }

    private void createAcls(int count) {
        add(ApiKeys.CREATE_ACLS, SUPER_USER, Map.of("creations", acls(count)));
    }

    private void add(ApiKeys api, String actor, Map<String, Object> body) {
        int version = versions.lowest(api) + chance.below(versions.highest(api) - versions.lowest(api) + 1);
        sequence.add(new Request(api, (short) version, actor, "", false, body));
    }

    private Map<String, Object> body(ApiKeys api) {
        return switch (api) {
            case CREATE_ACLS -> Map.of("creations", acls(2));
            case DESCRIBE_ACLS -> filter();
            case DELETE_ACLS -> Map.of("filters", List.of(filter()));
            case DESCRIBE_CLIENT_QUOTAS -> Map.of();
            // Kafka sends no response when it denies a request whose list is null.
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> Map.of("users", List.of());
            case ALTER_CLIENT_QUOTAS -> {
                Map<String, Object> entry = Map.of(
                        "entity", List.of(Map.of("entity_type", "user", "entity_name", "a")),
                        "ops", List.of(Map.of("key", "producer_byte_rate", "value", 1000)));
                yield Map.of("entries", List.of(entry), "validate_only", true);
            }
            case ALTER_USER_SCRAM_CREDENTIALS -> Map.of("deletions", List.of(Map.of("name", "never", "mechanism", 1)));
            case UPDATE_FEATURES -> {
                Map<String, Object> update = Map.of("feature", "never", "max_version_level", 1, "upgrade_type", 1);
                yield Map.of("timeout_ms", 30_000, "feature_updates", List.of(update));
            }
            case UNREGISTER_BROKER -> Map.of("broker_id", 77);
            default -> throw new IllegalArgumentException(api + " has no body here");
        };
    }

    private List<Map<String, Object>> acls(int count) {
        return Stream.generate(this::acl).limit(count).toList();
    }

    private Map<String, Object> acl() {
        ResourceType type = chance.of(
                ResourceType.TOPIC,
                ResourceType.TOPIC,
                ResourceType.GROUP,
                ResourceType.CLUSTER,
                ResourceType.TRANSACTIONAL_ID);
        boolean prefixed = type != ResourceType.CLUSTER && chance.in(4);
        Object name = switch (type) {
            case TOPIC ->
                Ref.topic(prefixed ? chance.of("t", "t0", "") : chance.of("t0", "t0", "t1", "t2", "t3", "t4"));
            case GROUP -> Ref.group(prefixed ? chance.of("g", "s") : chance.of("g0", "g1", "simple"));
            case TRANSACTIONAL_ID -> Ref.transaction(prefixed ? "x" : chance.of("x0", "x1"));
            default -> "kafka-cluster";
        };
        AclOperation operation = chance.in(2)
                ? chance.of(AclOperation.ALL, AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE)
                : AclOperation.fromCode((byte) (AclOperation.ALL.code() + chance.below(11)));
        return Map.of(
                "resource_type", type.code(),
                "resource_name", !prefixed && type != ResourceType.CLUSTER && chance.in(4) ? "*" : name,
                "resource_pattern_type", (prefixed ? PatternType.PREFIXED : PatternType.LITERAL).code(),
                "principal", chance.of("User:a", "User:a", "User:b", "User:*"),
                "host", chance.of("*", "*", "*", "127.0.0.1", "127.0.0.2"),
                "operation", operation.code(),
                "permission_type", (chance.in(6) ? AclPermissionType.DENY : AclPermissionType.ALLOW).code());
    }

    /** Matches some of the fields of a random ACL. */
    private Map<String, Object> filter() {
        Map<String, Object> acl = acl();
        Map<String, Object> filter = new HashMap<>(ANY_ACL);
        filter.put(
                "pattern_type_filter",
                chance.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED)
                        .code());
        for (String field :
                List.of("resource_type", "resource_name", "principal", "host", "operation", "permission_type")) {
            if (chance.in(3)) {
                filter.put(ANY_ACL.containsKey(field) ? field : field + "_filter", acl.get(field));
            }
        }
        return filter;
    }
}
